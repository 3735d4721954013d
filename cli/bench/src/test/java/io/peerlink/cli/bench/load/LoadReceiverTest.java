package io.peerlink.cli.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageHandler;
import io.peerlink.client.PeerLinkClient;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

final class LoadReceiverTest {
    private MessageHandler handler = message -> {};
    private final LoadReceiver receiver = new LoadReceiver(
            stub(PeerLinkClient.class, (proxy, method, arguments) -> {
                handler = (MessageHandler) arguments[0];
                return null;
            }),
            new LoadMeter());

    private static <T> T stub(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    private void deliver(String from, long number) throws Exception {
        handler.onMessage(stub(
                IncomingMessage.class,
                (proxy, method, arguments) ->
                        method.getName().equals("from") ? from : new LoadBody(number, 0).bytes(100)));
    }

    @Test
    void detectsDuplicatesAndReordering() throws Exception {
        receiver.subscribe();
        deliver("ann", 0);
        deliver("ben", 0);
        deliver("ann", 1);
        assertThat(receiver.doubled()).isZero();
        deliver("ann", 1);
        deliver("ann", 4);
        deliver("ann", 3);
        assertThat(receiver.doubled()).isEqualTo(2);
        assertThat(receiver.delivered()).isEqualTo(6);
    }
}
