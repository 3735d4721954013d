package io.peerlink.integration.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** An HTTP/2 connection (RFC 9113) that sends arbitrary frames, including invalid ones. Not thread-safe. */
public final class RawHttp2 implements AutoCloseable {
    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int PRIORITY = 2;
    public static final int RST_STREAM = 3;
    public static final int SETTINGS = 4;
    public static final int PING = 6;
    static final int GOAWAY = 7;
    public static final int WINDOW_UPDATE = 8;
    public static final int CONTINUATION = 9;
    public static final int END_STREAM = 1;
    public static final int END_HEADERS = 4;

    /** RFC 9113, section 7. */
    private static final int NO_ERROR = 0;

    public static final int STREAM_CLOSED = 5;

    public static final int REFUSED_STREAM = 7;

    /** Shorter than the 40 s after which the router closes a connection that does not answer its pings. */
    private static final int PATIENCE_MS = 20_000;

    private static final int FLOOD_FRAMES = 1_000;

    private final Socket socket = new Socket();

    /** A received frame. */
    @SuppressWarnings("ArrayRecordComponent")
    public // Never compared.
    record Frame(int type, int flags, int stream, byte[] payload) {
        /** Returns the error code of an RST_STREAM frame. */
        public int errorCode() {
            return ByteBuffer.wrap(payload).getInt();
        }
    }

    private RawHttp2(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        socket.connect(
                new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
        socket.setSoTimeout(PATIENCE_MS);
    }

    /** Connects, and sends nothing. */
    public static RawHttp2 silent(String address) throws IOException {
        return new RawHttp2(address);
    }

    /** Connects, and sends the client preface. */
    public static RawHttp2 open(String address) throws IOException {
        RawHttp2 connection = silent(address);
        connection
                .socket
                .getOutputStream()
                .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        connection.send(SETTINGS, 0, 0, new byte[0]);
        return connection;
    }

    /** Sends a frame without waiting for a response. */
    public void send(int type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
        putFrame(frame, type, flags, stream, payload);
        OutputStream out = socket.getOutputStream();
        out.write(frame.array());
    }

    private static void putFrame(ByteBuffer into, int type, int flags, int stream, byte[] payload) {
        into.put((byte) (payload.length >> 16)).putShort((short) payload.length);
        into.put((byte) type).put((byte) flags).putInt(stream).put(payload);
    }

    /** A setting, as a frame's payload. */
    public static byte[] setting(int id, int value) {
        return ByteBuffer.allocate(6).putShort((short) id).putInt(value).array();
    }

    /** The headers of a call, encoded without any table (RFC 7541, section 6.2.2). */
    public static byte[] callHeaders(String path) {
        return callHeaders(path, "localhost", "application/grpc");
    }

    /** Like {@link #callHeaders(String)}. {@code further} holds alternating names and values. */
    public static byte[] callHeaders(String path, String authority, String contentType, String... further) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        // :method POST and :scheme http are in the static table.
        block.write(0x83);
        block.write(0x86);
        field(block, ":path", path);
        field(block, ":authority", authority);
        field(block, "content-type", contentType);
        field(block, "te", "trailers");
        for (int i = 0; i < further.length; i += 2) {
            field(block, further[i], further[i + 1]);
        }
        return block.toByteArray();
    }

    /** Returns additional headers of this size. */
    public static byte[] padding(int bytes) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (int i = 0; block.size() < bytes; i++) {
            field(block, "x-" + i, "y".repeat(100));
        }
        return block.toByteArray();
    }

    /** Encodes a header field that the receiver adds to its dynamic table (RFC 7541, section 6.2.1). */
    public static byte[] indexed(String name, String value) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        field(block, 0x40, name, value);
        return block.toByteArray();
    }

    private static void field(ByteArrayOutputStream block, String name, String value) {
        field(block, 0, name, value);
    }

    private static void field(ByteArrayOutputStream block, int form, String name, String value) {
        block.write(form);
        for (String text : new String[] {name, value}) {
            block.write(text.length());
            block.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Returns the next matching frame. */
    public Frame await(Predicate<Frame> wanted) throws IOException {
        long start = System.nanoTime();
        Frame frame = next();
        while (!wanted.test(frame)) {
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) > PATIENCE_MS) {
                throw new SocketTimeoutException("frames, but none that fits");
            }
            frame = next();
        }
        return frame;
    }

    private Frame next() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
        int type = in.readUnsignedByte();
        int flags = in.readUnsignedByte();
        int stream = in.readInt();
        byte[] payload = new byte[length];
        in.readFully(payload);
        return new Frame(type, flags, stream, payload);
    }

    /** Asserts that the router closes the connection, and ignores any frames before that. */
    public void assertClosed() {
        try {
            await(any -> false);
        } catch (EOFException | SocketException e) {
            return;
        } catch (IOException e) {
            throw new AssertionError("not cut off", e);
        }
        assertThat(false).as("frames end").isTrue();
    }

    /** Asserts that the router closes the connection with an error, as opposed to an idle timeout. */
    public void assertClosedWithError() {
        List<Integer> reasons = new ArrayList<>();
        try {
            await(frame -> {
                if (frame.type() == GOAWAY) {
                    reasons.add(ByteBuffer.wrap(frame.payload()).getInt(4));
                }
                return false;
            });
        } catch (EOFException | SocketException e) {
            assertThat(reasons).doesNotContain(NO_ERROR);
            return;
        } catch (IOException e) {
            throw new AssertionError("not cut off", e);
        }
        assertThat(false).as("frames end").isTrue();
    }

    /** Like {@link #sends}, in as few packets as possible and without reading. Asserts that the router closes the connection. */
    public void assertClosedByFlood(int times, int type, int flags, int stream, byte[] payload) {
        ByteBuffer some = ByteBuffer.allocate(FLOOD_FRAMES * (9 + payload.length));
        for (int i = 0; i < FLOOD_FRAMES; i++) {
            putFrame(some, type, flags, stream, payload);
        }
        try {
            OutputStream out = socket.getOutputStream();
            for (int i = 0; i < times; i += FLOOD_FRAMES) {
                out.write(some.array());
            }
        } catch (IOException e) {
            return;
        }
        // Writes that fit into the socket buffers succeed even if the router has closed the connection.
        assertClosedWithError();
    }

    /** Sends a frame repeatedly. Returns false once the router has closed the connection. */
    public boolean sends(int times, int type, int flags, int stream, byte[] payload) {
        try {
            for (int i = 0; i < times; i++) {
                send(type, flags, stream, payload);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
