package com.example.shop;

import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.WorkOptions;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.Worker;
import io.peerlink.client.identity.ApiToken;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Every replica connects as the same peer. Spring closes the worker first, so that running jobs finish. */
@SpringBootApplication
@EnableScheduling
public class ShopApplication {
    public static void main(String[] args) {
        SpringApplication.run(ShopApplication.class, args);
    }

    // [example]
    @Bean
    PeerLinkClient peerLink(@Value("${peerlink.servers}") List<String> servers, @Value("${peerlink.token}") String token) {
        return PeerLinkClient.builder().servers(servers).token(ApiToken.of(token)).build().connect();
    }

    @Bean
    WorkQueue ledgerQueue(PeerLinkClient peerLink) {
        WorkQueue queue = peerLink.queue("ledger");
        queue.ensure(QueueOptions.defaults().withPrivate(true)).join();
        return queue;
    }

    @Bean
    Worker worker(WorkQueue ledgerQueue, Ledger ledger, @Value("${hostname:local}") String host) {
        return ledgerQueue.work(WorkOptions.defaults().withConcurrency(4).withInstance(host), ledger::book);
    }
    // [example]
}
