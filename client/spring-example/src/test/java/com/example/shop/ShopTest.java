package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.testkit.PeerLinkExtension;
import io.peerlink.testkit.TestRouter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

@ExtendWith(PeerLinkExtension.class)
class ShopTest {
    private static final Duration WAIT = Duration.ofSeconds(60);

    private static ConfigurableApplicationContext replica(TestRouter router, String token) {
        return SpringApplication.run(
                ShopApplication.class,
                "--peerlink.servers=" + router.address(),
                "--peerlink.token=" + token,
                "--spring.datasource.url=jdbc:h2:mem:shop");
    }

    @Test
    void twoReplicasBookEachEntryOnceAndInOrder(TestRouter router) {
        PeerLinkClient shop = router.client("shop");
        String token = shop.tokens().create(Set.of(), Optional.empty(), "replicas").join().token().secret();
        List<String> customers = List.of("c1", "c2", "c3", "c4", "c5");
        try (var first = replica(router, token);
                var second = replica(router, token)) {
            Payments payments = first.getBean(Payments.class);
            first.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
                payments.pay("c1", 99);
                transaction.setRollbackOnly();
            });
            customers.forEach(customer -> IntStream.range(1, 7).forEach(cents -> payments.pay(customer, cents)));
            Stream.of(first, second).forEach(app -> app.getBean(NightlyClose.class).closeDay(LocalDate.EPOCH));

            JdbcTemplate database = first.getBean(JdbcTemplate.class);
            List<String> entries = await().atMost(WAIT)
                    .until(() -> database.queryForList("select entry from ledger order by line", String.class), all -> all.size() >= 31);
            for (String customer : customers) {
                assertThat(entries).filteredOn(entry -> entry.startsWith(customer)).hasSize(6).isSorted();
            }
            assertThat(shop.queue("ledger").info().join().totals().sent()).isEqualTo(31);
        }
    }

    /** Errors and encryption load libraries that a plain send does not. */
    @Test
    void refusalsAndSealedMessagesWork(TestRouter router, @TempDir Path keys) {
        try (PeerLinkClient bank = router.builder("bank").endToEnd(keys).build().connect()) {
            assertThatExceptionOfType(PeerLinkException.class)
                    .isThrownBy(() -> bank.send(OutgoingMessage.text("nobody", "hello")))
                    .extracting(PeerLinkException::code)
                    .isEqualTo(ErrorCode.UNKNOWN_NAME);
            assertThat(bank.queue("missing").info())
                    .failsWithin(WAIT)
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNKNOWN_NAME));

            router.restart();
            CompletableFuture<String> received = new CompletableFuture<>();
            bank.subscribe(message -> received.complete(message.text()));
            bank.send(OutgoingMessage.text("bank", "the code is 4711").sealed());
            assertThat(received).succeedsWithin(WAIT).isEqualTo("the code is 4711");
        }
    }
}
