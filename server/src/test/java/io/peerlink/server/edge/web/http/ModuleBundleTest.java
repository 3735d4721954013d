package io.peerlink.server.edge.web.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ModuleBundleTest {
    private static String link(String entry, String other) throws IOException {
        Map<String, String> files = Map.of("/app/main.js", entry, "/lib/other.js", other);
        return ModuleBundle.of(
                "/app/main.js",
                Map.of("other", "/lib/other.js", "shared/", "/lib/"),
                path -> Objects.requireNonNull(files.get(path)));
    }

    @Test
    void aModuleAppearsOnceAndBeforeItsImporter() throws IOException {
        String script = link(
                "// A comment.\r\nimport { a as b } from \"other\";\r\nexport { c } from \"../lib/other.js\";\r\n",
                "/** @type {number} */\nexport const a = 1;\nvar x=\"/*\";export{x as c};");

        assertThat(script).isEqualToIgnoringWhitespace("""
                const module$0 = (() => { const a = 1; var x="/*"; return { a, c: x }; })();
                const module$1 = (() => { const { a: b } = module$0; const { c } = module$0; return { c }; })();
                """);
    }

    @Test
    void aLibraryInAMappedDirectoryKeepsItsCopyrightNotice() throws IOException {
        String script = link(
                "import { default as plot } from \"shared/other.js\";",
                "/**\n* Copyright $1\n*/\nconst a = 1;\nexport { a as default };");

        assertThat(script).isEqualToIgnoringWhitespace("""
                const module$0 = (() => { /** * Copyright $1 */ const a = 1; return { default: a }; })();
                const module$1 = (() => { const { default: plot } = module$0; return { }; })();
                """);
    }

    @Test
    void aCycleFails() {
        assertThatIOException()
                .isThrownBy(() -> link("import { a } from \"other\";", "import { b } from \"../app/main.js\";"))
                .withMessageContaining("/app/main.js imports itself");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"export default 1;", "export let a = 1;", "import * as all from \"other\";", "import \"other\";"
            })
    void otherStatementsFail(String statement) {
        assertThatIOException().isThrownBy(() -> link(statement, "")).withMessageEndingWith(statement);
    }
}
