package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.structure.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every link in the documentation points to an existing file and heading. */
final class LinksTest {
    private static final Pattern LINK = Pattern.compile("]\\(([^):]+)\\)");

    @Test
    void everyLinkLeadsToAFileAndAHeading() throws IOException {
        assertThat(checkAll(pages())).isGreaterThan(100);
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path index = Checkout.root().resolve("docs/README.md");
        assertThat(Files.readString(index))
                .contains(pages().stream()
                        .filter(page -> page.equals(index.resolveSibling(page.getFileName())) && !page.equals(index))
                        .map(page -> "](" + page.getFileName() + ")")
                        .toList());
    }

    /** Returns the number of links. */
    static int checkAll(List<Path> pages) throws IOException {
        Map<Path, Set<String>> anchorsByPage = new HashMap<>();
        int links = 0;
        for (Path page : pages) {
            String text = Files.readString(page);
            List<MatchResult> found = LINK.matcher(text).results().toList();
            for (MatchResult match : found) {
                check(page, String.valueOf(match.group(1)), anchorsByPage);
            }
            links += found.size();
        }
        return links;
    }

    private static void check(Path page, String link, Map<Path, Set<String>> anchorsByPage) throws IOException {
        String where = page + ": " + link;
        int hash = link.indexOf('#');
        String file = hash < 0 ? link : link.substring(0, hash);
        Path target = file.isEmpty() ? page : page.resolveSibling(file);
        assertThat(target).as(where).exists();
        if (hash >= 0) {
            String anchor = link.substring(hash + 1);
            if (!anchorsByPage.containsKey(target)) {
                anchorsByPage.put(target, anchors(target));
            }
            assertThat(anchorsByPage.get(target)).as(where).contains(anchor);
        }
    }

    /** Returns the anchors that GitHub generates for the page's headings. */
    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new TreeSet<>();
        for (String line : Files.readAllLines(page)) {
            if (line.startsWith("#")) {
                String heading = line.replaceFirst("^#+ ", "").toLowerCase(Locale.ROOT);
                String kept = heading.replaceAll("[^\\p{L}\\p{N}_ -]", "");
                anchors.add(kept.replace(' ', '-'));
            }
        }
        return anchors;
    }

    /** Returns the README, the manual and the modules' own pages. */
    private static List<Path> pages() throws IOException {
        try (Stream<Path> tree = Files.walk(Checkout.root(), 2);
                Stream<Path> manual = Files.walk(Checkout.root().resolve("docs"))) {
            return Stream.concat(tree, manual)
                    .filter(path -> path.toString().endsWith(".md"))
                    .distinct()
                    .toList();
        }
    }
}
