package io.peerlink.benchmarks.contention;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures a router's memory after a garbage collection. Needs Linux and the JDK's {@code jcmd}. */
record RouterMemory(long pid) {
    /** Resident memory in KiB. */
    long residentKib() throws IOException, InterruptedException {
        // The second collection frees the objects that the first one queued for finalization or cleaning.
        collect();
        collect();
        return status("VmRSS:");
    }

    /** Resets the peak. */
    void forgetPeak() throws IOException {
        Files.writeString(Path.of("/proc", String.valueOf(pid), "clear_refs"), "5");
    }

    /** Returns the peak resident memory in KiB, including garbage. */
    long peakKib() throws IOException {
        return status("VmHWM:");
    }

    private long status(String key) throws IOException {
        return Files.readAllLines(Path.of("/proc", String.valueOf(pid), "status")).stream()
                .filter(line -> line.startsWith(key))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                .findFirst()
                .orElseThrow();
    }

    private void collect() throws IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        int status = new ProcessBuilder(jcmd.toString(), String.valueOf(pid), "GC.run")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        if (status != 0) {
            throw new IllegalStateException("no garbage collection in " + pid + ": is this a JDK? " + jcmd);
        }
    }
}
