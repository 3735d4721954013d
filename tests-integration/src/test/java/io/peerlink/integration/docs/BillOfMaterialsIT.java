package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.integration.support.Distribution;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the distribution lists its libraries and their licences. The default build makes no SBOM. */
@Tag("parallel")
final class BillOfMaterialsIT {
    private static final Path DISTRIBUTION = Path.of("..", "bin", "target", "dist");

    /** The licences that may ship with Apache-2.0 code. A library with several licences needs one of these. */
    private static final Set<String> LICENCES = Set.of(
            "Apache-2.0",
            "MIT",
            "BSD-2-Clause",
            "BSD-3-Clause",
            // JLine's POM declares four clauses, but its licence text has three.
            "BSD-4-Clause",
            "EPL-2.0",
            "CC0-1.0",
            "MIT-0",
            // The text of MIT under another name.
            "Bouncy Castle Licence");

    private static final Pattern LINK = Pattern.compile("]\\(([^)]+)\\)");

    /** Matches a row of the table in licenses/: the jar's name without its version, and a link. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)`.*" + LINK);

    private static Stream<JsonObject> components() throws IOException {
        Distribution.requireReleaseArtifacts();
        JsonObject bill = JsonParser.parseString(Files.readString(DISTRIBUTION.resolve("SBOM.cdx.json")))
                .getAsJsonObject();
        return StreamSupport.stream(bill.getAsJsonArray("components").spliterator(), false)
                .map(JsonElement::getAsJsonObject);
    }

    @Test
    @Tag("extended")
    void sbomListsExactlyTheShippedJars() throws IOException {
        Set<String> listed = components()
                .filter(component -> !isFromNpm(component))
                .map(component -> component.get("name").getAsString() + "-"
                        + component.get("version").getAsString() + ".jar")
                .collect(Collectors.toCollection(TreeSet::new));
        // A native library has one jar for each platform.
        assertThat(jars())
                .extracting(jar -> jar.getFileName().toString().replaceFirst("-linux-\\w+", ""))
                .hasSameElementsAs(listed);
    }

    @Test
    @Tag("extended")
    void everyBundledNpmLibraryIsListedWithTheTextOfItsLicence() throws IOException {
        String page = Files.readString(DISTRIBUTION.resolve("licenses/README.md"));

        assertThat(components().filter(BillOfMaterialsIT::isFromNpm))
                .extracting(component -> component.get("name").getAsString())
                .contains("preact")
                .allSatisfy(name -> assertThat(page).contains("[" + name + "]("));
    }

    private static boolean isFromNpm(JsonObject component) {
        return component.get("purl").getAsString().startsWith("pkg:npm/");
    }

    @Test
    @Tag("extended")
    void everyLicenceIsAllowed() throws IOException {
        assertThat(components())
                .allSatisfy(component -> assertThat(licences(component))
                        .as(component.get("name").getAsString())
                        .anyMatch(LICENCES::contains));
    }

    @Test
    void everyJarComesWithTheTextOfItsLicence() throws IOException {
        Set<String> bare = new TreeSet<>();
        for (Path jar : jars()) {
            String name = jar.getFileName().toString();
            if (!name.startsWith("peerlink-") && !carriesLicence(jar)) {
                bare.add(name);
            }
        }
        Path page = DISTRIBUTION.resolve("licenses").resolve("README.md");
        String table = Files.readString(page);
        ROW.matcher(table).results().forEach(row -> {
            assertThat(bare.removeIf(jar -> jar.matches(jarPattern(row))))
                    .as("a jar needs the row " + row.group())
                    .isTrue();
        });
        assertThat(bare)
                .as("jars without a licence and without a row in " + page)
                .isEmpty();
        assertThat(LINK.matcher(table).results().map(link -> page.resolveSibling(String.valueOf(link.group(1)))))
                .allSatisfy(text -> assertThat(text).isNotEmptyFile());
    }

    /** The test kit embeds the router's jars, and travels without the distribution. */
    @Test
    void theTestKitCarriesTheLicenceTextsOfItsJars() throws IOException {
        Path kit =
                Path.of("../server/testkit/target/peerlink-testkit-" + System.getProperty("peerlink.version") + ".jar");
        String page = Files.readString(DISTRIBUTION.resolve("licenses/README.md"));
        try (FileSystem jar = FileSystems.newFileSystem(kit)) {
            List<String> embedded = List.of(Files.readString(jar.getPath("META-INF/peerlink-router/index"))
                    .split(" ", -1));
            // Drops the rows of other jars. The text below the table concerns only the router's jars.
            String applicable = ROW.matcher(page)
                    .replaceAll(row -> embedded.stream().anyMatch(name -> name.matches(jarPattern(row))) ? "$0" : "");

            assertThat(LINK.matcher(applicable).results().map(link -> "META-INF/licenses/" + link.group(1)))
                    .contains("META-INF/licenses/EPL-2.0.txt")
                    .allSatisfy(text -> assertThat(jar.getPath(text)).isNotEmptyFile());
        }
    }

    private static String jarPattern(MatchResult row) {
        return String.valueOf(row.group(1)).replace("*", ".*") + "-\\d.*";
    }

    private static Set<Path> jars() throws IOException {
        try (Stream<Path> files = Files.walk(DISTRIBUTION.resolve("lib"))) {
            return files.filter(file -> file.toString().endsWith(".jar")).collect(Collectors.toSet());
        }
    }

    private static boolean carriesLicence(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .anyMatch(entry -> entry.getName().matches("(?i)(.*/)?(licen[sc]e|notice|copying)[^/]*")
                            && !entry.getName().endsWith(".class"));
        }
    }

    private static Set<String> licences(JsonObject component) {
        Set<String> licences = new TreeSet<>();
        if (component.has("licenses")) {
            component.getAsJsonArray("licenses").forEach(each -> {
                JsonObject licence = each.getAsJsonObject().getAsJsonObject("license");
                licences.add(licence.get(licence.has("id") ? "id" : "name").getAsString());
            });
        }
        return licences;
    }
}
