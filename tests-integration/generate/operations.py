"""Writes a typed constant for each unary RPC, in the router and in the Java SDK."""

import re

from checkout import notice
from schema import Rpc

NOTICE = notice("the services in client/src/main/proto")


def generate(rpcs: list[Rpc]) -> dict[str, str]:
    for_peers = [rpc for rpc in rpcs if rpc.traits["access"] not in ("ANYONE", "OPERATOR")]
    return {
        "server/src/main/java/io/peerlink/server/edge/api/Operations.java": router(rpcs),
        "client/src/main/java/io/peerlink/client/session/Rpc.java": sdk(for_peers),
    }


def constant(kind: str, rpc: Rpc, value: str) -> str:
    """In `value`, {} stands for the gRPC method descriptor."""
    name = re.sub(r"(?<!^)(?=[A-Z])", "_", rpc.name).upper()
    method = f"{rpc.service}Grpc.get{rpc.name}Method()"
    return f"    public static final {kind}<{rpc.request}, {rpc.response}> {name} =\n            {value.format(method)};\n"


def router(rpcs: list[Rpc]) -> str:
    constants = "".join(constant("Operation", rpc, "TABLE.add({})") for rpc in rpcs)
    return f"""// {NOTICE}
package io.peerlink.server.edge.api;

import io.peerlink.protocol.v1.*;
import java.util.List;
import java.util.Optional;

/** Every unary RPC of the public protocol. {{@link LocalApi}} binds each to its handler. */
public final class Operations {{
    private static final OperationTable TABLE = new OperationTable();

{constants}
    private Operations() {{}}

    public static List<Operation<?, ?>> all() {{
        return TABLE.all();
    }}

    /** Finds an operation by its full gRPC method name. */
    public static Optional<Operation<?, ?>> named(String method) {{
        return TABLE.named(method);
    }}
}}
"""


def sdk(rpcs: list[Rpc]) -> str:
    constants = "".join(constant("Rpc", rpc, "read({})" if "read_only" in rpc.traits else "change({})") for rpc in rpcs)
    return f"""// {NOTICE}
package io.peerlink.client.session;

import io.grpc.MethodDescriptor;
import io.peerlink.protocol.v1.*;

/**
 * A unary method that a peer can call. Callers pass one of these constants to {{@link Queries}} or {{@link LeaderCalls}}, so
 * they can name a method without depending on gRPC.
 */
public final class Rpc<Q, R> {{
{constants}
    private final MethodDescriptor<Q, R> method;
    private final boolean changesState;

    private Rpc(MethodDescriptor<Q, R> method, boolean changesState) {{
        this.method = method;
        this.changesState = changesState;
    }}

    private static <Q, R> Rpc<Q, R> read(MethodDescriptor<Q, R> method) {{
        return new Rpc<>(method, false);
    }}

    private static <Q, R> Rpc<Q, R> change(MethodDescriptor<Q, R> method) {{
        return new Rpc<>(method, true);
    }}

    MethodDescriptor<Q, R> method() {{
        return method;
    }}

    boolean changesState() {{
        return changesState;
    }}
}}
"""
