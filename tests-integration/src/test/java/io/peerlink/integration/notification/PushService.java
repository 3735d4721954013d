package io.peerlink.integration.notification;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.apps.webpush.WebPushHybridDecrypt;
import com.google.crypto.tink.subtle.EllipticCurves;
import com.google.crypto.tink.subtle.Random;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;

/** A push service on loopback. It verifies each push's proof, and decrypts it as the device would. */
public final class PushService implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, Device> devices = new ConcurrentHashMap<>();
    private final AtomicInteger requests = new AtomicInteger();

    /** A browser's subscription. */
    public final class Device {
        private final String path = "/" + UUID.randomUUID();
        private final List<JsonObject> shown = new CopyOnWriteArrayList<>();
        private final AtomicInteger attempts = new AtomicInteger();
        private final KeyPair keys;
        private final byte[] secret = Random.randBytes(16);
        private volatile String routerKey = "";
        private volatile int status = 201;

        private Device() throws GeneralSecurityException {
            keys = EllipticCurves.generateKeyPair(EllipticCurves.CurveType.NIST_P256);
        }

        /** Returns the body of {@code PUT /v1/me/push}. */
        String json(String endpoint) throws GeneralSecurityException {
            byte[] point = EllipticCurves.pointEncode(
                    EllipticCurves.CurveType.NIST_P256,
                    EllipticCurves.PointFormatType.UNCOMPRESSED,
                    ((ECPublicKey) keys.getPublic()).getW());
            return "{'endpoint':'%s','p256dh':'%s','auth':'%s','app_url':'https://chat.example.com/chat/'}"
                    .formatted(endpoint, Base64URL.encode(point), Base64URL.encode(secret));
        }

        void answerWith(int code) {
            status = code;
        }

        int attempts() {
            return attempts.get();
        }

        /** Returns the notifications that the service has accepted. */
        List<JsonObject> notifications() {
            return shown;
        }

        List<String> shown() {
            return shown.stream()
                    .map(each -> each.get("title").getAsString() + ": "
                            + each.get("body").getAsString())
                    .toList();
        }

        private void accept(HttpExchange push)
                throws GeneralSecurityException, IOException, ParseException, JOSEException {
            requireProof(push.getRequestHeaders().getFirst("Authorization"));
            assertThat(push.getRequestHeaders().getFirst("Content-Encoding")).isEqualTo("aes128gcm");
            assertThat(push.getRequestHeaders().getFirst("TTL")).isEqualTo("86400");
            assertThat(push.getRequestHeaders().getFirst("Topic")).matches("[\\w-]{32}");
            byte[] plain = new WebPushHybridDecrypt.Builder()
                    .withAuthSecret(secret)
                    .withRecipientPublicKey((ECPublicKey) keys.getPublic())
                    .withRecipientPrivateKey((ECPrivateKey) keys.getPrivate())
                    .build()
                    .decrypt(push.getRequestBody().readAllBytes(), null);
            JsonObject payload = JsonParser.parseString(new String(plain, StandardCharsets.UTF_8))
                    .getAsJsonObject();
            assertThat(payload.get("web_push").getAsInt()).isEqualTo(8030);
            shown.add(payload.getAsJsonObject("notification"));
        }

        private void requireProof(String header) throws GeneralSecurityException, ParseException, JOSEException {
            assertThat(header).startsWith("vapid t=").endsWith(", k=" + routerKey);
            SignedJWT jwt = SignedJWT.parse(header.substring("vapid t=".length(), header.indexOf(',')));
            ECPublicKey key = EllipticCurves.getEcPublicKey(
                    EllipticCurves.CurveType.NIST_P256,
                    EllipticCurves.PointFormatType.UNCOMPRESSED,
                    new Base64URL(routerKey).decode());
            assertThat(jwt.verify(new ECDSAVerifier(key))).isTrue();
            assertThat(jwt.getJWTClaimsSet().getAudience()).containsExactly(origin());
            assertThat(jwt.getJWTClaimsSet().getSubject()).isEqualTo("https://chat.example.com");
        }
    }

    public PushService() {
        try {
            server =
                    HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), LocalPorts.reserve()), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.start();
    }

    private void handle(HttpExchange push) throws IOException {
        requests.incrementAndGet();
        try (push) {
            Device device = devices.get(push.getRequestURI().getPath());
            int status = device.status;
            try {
                if (status == 201) {
                    device.accept(push);
                }
            } catch (GeneralSecurityException | ParseException | JOSEException | AssertionError e) {
                LoggerFactory.getLogger(PushService.class).error("a push is not valid", e);
                status = 400;
            }
            device.attempts.incrementAndGet();
            push.sendResponseHeaders(status, -1);
        }
    }

    public String origin() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    int requests() {
        return requests.get();
    }

    Device newDevice() throws GeneralSecurityException {
        Device device = new Device();
        devices.put(device.path, device);
        return device;
    }

    /** Subscribes a new device with this sign-in. */
    Device subscribe(WebClient user) throws GeneralSecurityException {
        Device device = newDevice();
        device.routerKey = user.put("/v1/me/push", device.json(origin() + device.path))
                .expect(200)
                .text("push_key");
        return device;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
