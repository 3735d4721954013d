package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.torture.environment.Disk;
import io.peerlink.integration.torture.environment.Environment.Need;
import io.peerlink.integration.torture.environment.RouterFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** Simulates a power failure of all routers at once. The processes die, and all unsynced data is lost. */
final class PowerCut implements Fault {
    private Path papers = Path.of("");
    private boolean dark;

    @Override
    public String name() {
        return "power-cut";
    }

    @Override
    public Optional<Need> needs() {
        return Optional.of(Need.DISK);
    }

    @Override
    public void inject(Stage stage, Random random) {
        stage.cluster().routers().forEach(router -> Signals.send(router.pid(), "KILL"));
        stage.cluster().routers().forEach(LocalRouter::kill);
        Path cluster = stage.cluster().directory();
        try {
            papers = Files.createTempDirectory("peerlink-papers");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        RouterFiles.copy(cluster, papers);
        stage.ground().disk().cutPower(stage.cluster().routers().get(0).config());
        dark = true;
    }

    @Override
    public boolean verify(Stage stage) {
        return dark && stage.ground().disk().isCut();
    }

    @Override
    public Duration hold(Random random) {
        return Duration.ZERO;
    }

    @Override
    public void heal(Stage stage) {
        dark = false;
        Disk disk = stage.ground().disk();
        disk.restorePower();
        RouterFiles.copy(papers, stage.cluster().directory());
        RouterFiles.delete(papers);
        stage.cluster().start();
    }
}
