package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.state.v1.NameSecretsRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import java.util.stream.Stream;

/** The secrets from which the routers derive an issuer's names. None is ever removed, because its users could no longer be found. Stateless. */
public final class NameSecrets {
    /** Each move through an export adds one, and a lookup of an unknown subject tries all. */
    private static final int SECRETS_MAX = 16;

    private NameSecrets() {}

    public static List<ByteString> of(Rows rows, String issuer) {
        NameSecretsRecord record = rows.get(Tables.NAME_SECRETS, KeyCodec.name(issuer));
        return record == null ? List.of() : record.getSecretsList();
    }

    /** Stores the secret that the leader offers, unless the issuer has one. */
    public static void adopt(Transaction transaction, IssuerRules rules) {
        if (!rules.getNameSecret().isEmpty()
                && of(transaction, rules.getIssuer()).isEmpty()) {
            add(transaction, rules.getIssuer(), List.of(rules.getNameSecret()));
        }
    }

    /** Appends the secrets that the issuer lacks. Returns false, and changes nothing, if it would have too many. */
    public static boolean add(Transaction transaction, String issuer, List<ByteString> secrets) {
        List<ByteString> all = Stream.concat(of(transaction, issuer).stream(), secrets.stream())
                .distinct()
                .toList();
        if (all.size() > SECRETS_MAX) {
            return false;
        }
        transaction.put(
                Tables.NAME_SECRETS,
                KeyCodec.name(issuer),
                NameSecretsRecord.newBuilder().addAllSecrets(all).build());
        return true;
    }
}
