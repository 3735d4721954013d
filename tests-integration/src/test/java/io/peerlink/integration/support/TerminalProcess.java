package io.peerlink.integration.support;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Size;
import org.jline.terminal.impl.jni.JniNativePty;
import org.jline.terminal.impl.jni.JniTerminalProvider;
import org.jline.utils.ScreenTerminal;
import org.jline.utils.ScreenTerminalOutputStream;

/** Runs {@code bin/peerlink} on a pseudo-terminal. Tests press keys and read the screen. */
public final class TerminalProcess implements AutoCloseable {
    private static final Size SIZE = Size.of(160, 24);

    private final JniNativePty terminal;
    private final Process process;
    private final ScreenTerminal screen = new ScreenTerminal(SIZE.getColumns(), SIZE.getRows());

    private TerminalProcess(JniNativePty terminal, Process process) {
        this.terminal = terminal;
        this.process = process;
        Thread drawing = new Thread(this::draw, "screen");
        drawing.setDaemon(true);
        drawing.start();
    }

    /** Starts the process. The parameters are those of {@link ShellProcess#start}. */
    public static TerminalProcess start(List<String> servers, Path data, String... arguments) {
        try {
            JniNativePty terminal = (JniNativePty) new JniTerminalProvider().open(null, SIZE);
            File device = new File(terminal.getName());
            ProcessBuilder builder = ShellProcess.prepare(servers, data, arguments)
                    .redirectInput(device)
                    .redirectOutput(device)
                    .redirectErrorStream(true);
            // The terminal type that ScreenTerminal emulates.
            builder.environment().put("TERM", "screen-256color");
            return new TerminalProcess(terminal, builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void draw() {
        try (InputStream written = terminal.getMasterInput();
                OutputStream drawn =
                        new ScreenTerminalOutputStream(screen, StandardCharsets.UTF_8, terminal.getMasterOutput())) {
            byte[] some = new byte[8192];
            for (int count = written.read(some); count >= 0; count = written.read(some)) {
                drawn.write(some, 0, count);
                drawn.flush();
            }
        } catch (IOException e) {
            // The read fails when the terminal is closed.
        }
    }

    /** Returns the current lines of the screen. */
    public List<String> screen() {
        synchronized (screen) {
            return screen.toString().lines().map(String::stripTrailing).toList();
        }
    }

    public void press(char key) {
        try {
            terminal.getMasterOutput().write(key);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the process to exit. */
    public int exitCode() throws InterruptedException {
        assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .as("the process exits; the screen shows %s", screen())
                .isTrue();
        return process.exitValue();
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        terminal.close();
    }
}
