package io.peerlink.benchmarks.rooms;

import io.grpc.Metadata;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Makes the unary calls of a benchmark. */
final class Calls {
    private static final int CALLERS = 128;

    private Calls() {}

    static <S extends AbstractStub<S>> S as(String token, S stub) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    static void inParallel(int count, IntConsumer call) throws InterruptedException, ExecutionException {
        AtomicInteger next = new AtomicInteger();
        Callable<Object> caller = Executors.callable(() -> {
            for (int number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
                call.accept(number);
            }
        });
        ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
        try {
            for (Future<Object> finished : threads.invokeAll(Collections.nCopies(CALLERS, caller))) {
                finished.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
