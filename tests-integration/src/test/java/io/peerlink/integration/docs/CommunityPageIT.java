package io.peerlink.integration.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.docs.GuidePage.Command;
import io.peerlink.integration.docs.GuidePage.Server;
import io.peerlink.integration.docs.GuidePage.Step;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.ProxyProcess;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.Tools;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/community.md} from the release archive to members who chat in Chromium, through Caddy with TLS.
 *
 * <p>The test moves all ports, and starts Caddy itself, on loopback and with Caddy's own CA. It skips the commands that need root.
 */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class CommunityPageIT {
    private static final String ARCHIVE = "peerlink-" + System.getProperty("peerlink.version") + "-slim.tar.gz";
    private static final Pattern ROUTER_PORT = Pattern.compile("(?<=:|port = )74[0-8]1\\b");

    private static final String CADDY_ON_LOOPBACK = """
            {
              admin off
              auto_https disable_redirects
              default_bind 127.0.0.1
              skip_install_trust
              servers {
                protocols h1 h2
              }
            }
            """;

    /** Single quotes stand for double quotes. */
    private static final Map<String, String> EXPORT = Map.of(
            "users.json", """
            [{'id':'U1','name':'ann','profile':{'real_name':'Ann Lee','email':'Ann@example.com'}},
             {'id':'U2','name':'ben','profile':{'real_name':'Ben Roy','email':'ben@example.com'}},
             {'id':'U3','name':'cat','is_owner':true,'profile':{'real_name':'Cat Diaz','email':'cat@example.com'}}]""",
            "channels.json", "[{'id':'C1','name':'general','members':['U1','U2','U3']}]",
            "general/2020-09-13.json",
                    "[{'type':'message','ts':'1600000000.000100','user':'U2','text':'Who has the keys?'}]");

    private final Map<String, Integer> ports = Stream.of("7401", "7411", "7421", "7481")
            .collect(Collectors.toMap(port -> port, port -> LocalPorts.reserve()));
    private final int proxyPort = LocalPorts.reserve();
    private final String site = "https://chat.localhost:" + proxyPort;

    @TempDir
    private Path directory;

    @Test
    void anImportedMemberSignsInAndWrites() throws Exception {
        Tools.require("caddy", "chromium");
        NodeTests.require();
        Path home = Files.createDirectory(directory.resolve("home of 100% $admin"));
        Files.createSymbolicLink(home.resolve(ARCHIVE), Distribution.checkout().resolve("bin/target/" + ARCHIVE));
        writeExport(home.resolve("export.zip"));
        String page = Files.readString(Distribution.checkout().resolve("docs/community.md"))
                .replace("https://chat.example.com", site);
        String setUp = page.substring(0, page.indexOf("## Going live"));
        assertThat(setUp.lines().filter(line -> line.matches("```(sh|shell)"))).hasSize(6);

        try (Terminal first = new Terminal(home, directory.resolve("first"), variables());
                Terminal second = new Terminal(home, directory.resolve("second"), variables())) {
            follow(setUp, home, first, second);
            String later = follow(page.substring(setUp.length()), home, first, second);
            Process caddy = startCaddy(home);
            try {
                NodeTests.run(
                        "browser/community-page.js",
                        directory,
                        Map.of(
                                "SITE", site,
                                "LINKS", Files.readString(home.resolve("links.csv")),
                                "PRINTED", later));
            } finally {
                caddy.destroyForcibly();
            }
        }
    }

    @Test
    void theServiceIsConfined() throws Exception {
        Tools.require("systemd-analyze");
        Path chat = directory.resolve("chat");
        run(ShellProcess.prepare(
                List.of("127.0.0.1:1"), directory, "community", "init", chat.toString(), "--url", site));

        // systemd-analyze rates from 0 to 100. An unconfined service gets over 90.
        run(new ProcessBuilder(
                "systemd-analyze", "security", "--offline=true", "--threshold=30", chat + "/peerlink.service"));
    }

    private void run(ProcessBuilder command) throws IOException, InterruptedException {
        CommandResult.run(command, directory, new byte[0]).assertStatus(0);
    }

    /** Returns what the commands have printed. */
    private String follow(String text, Path home, Terminal first, Terminal second) throws IOException {
        StringBuilder printed = new StringBuilder();
        for (Step step : GuidePage.steps(text)) {
            if (step instanceof Command command) {
                String output = second.run(command.script() + "echo \"status $?\"");
                assertThat(output.replace("warning: the service will run as root", ""))
                        .as(command.script())
                        .endsWith("status 0\n")
                        .doesNotContain("warning:");
                printed.append(output);
            } else if (step instanceof Server server) {
                Path config = home.resolve("chat/router.conf");
                Files.writeString(config, withMovedPorts(Files.readString(config)));
                first.start(
                        server.script(), withMovedPorts(server.output()).lines().toList());
            }
        }
        return printed.toString();
    }

    private Process startCaddy(Path home) throws IOException {
        Path file = Files.writeString(
                directory.resolve("Caddyfile"),
                CADDY_ON_LOOPBACK + withMovedPorts(Files.readString(home.resolve("chat/Caddyfile"))));
        return ProxyProcess.start(
                directory.resolve("caddy.log"),
                List.of(proxyPort),
                "env",
                "XDG_CONFIG_HOME=" + directory,
                "XDG_DATA_HOME=" + directory,
                "caddy",
                "run",
                "--config",
                file.toString());
    }

    private Map<String, String> variables() {
        return Map.of(
                "PEERLINK_SERVERS", withMovedPorts("127.0.0.1:7401"),
                "PEERLINK_STARTED_BY", String.valueOf(ProcessHandle.current().pid()),
                "XDG_DATA_HOME", directory.resolve("keys").toString());
    }

    private String withMovedPorts(String text) {
        return ROUTER_PORT.matcher(text).replaceAll(port -> String.valueOf(ports.get(port.group())));
    }

    private static void writeExport(Path file) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> entry : EXPORT.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().replace('\'', '"').getBytes(UTF_8));
            }
        }
    }
}
