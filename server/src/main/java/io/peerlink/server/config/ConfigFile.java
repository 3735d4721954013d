package io.peerlink.server.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.peerlink.text.UserText;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a configuration file and the files that it includes. It replaces the library's own file handling, which assumes
 * UTF-8 with LF line ends and ignores a missing include.
 */
final class ConfigFile implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
    private static final int BYTES_MAX = 16 * 1024 * 1024;
    /** In the order of precedence for an include without an extension. */
    private static final List<String> EXTENSIONS = List.of(".conf", ".json", ".properties");

    private static final ConfigParseOptions REQUIRED =
            ConfigParseOptions.defaults().setAllowMissing(false);

    private final Path file;
    private final HoconText text;
    /** This file and the chain of files that include it. */
    private final List<Path> chain;

    private ConfigFile(Path file, ConfigSyntax syntax, List<Path> includedBy) throws IOException {
        this.file = file;
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new ConfigException.Generic(file + ": is larger than 16 MiB");
            }
            this.text = new HoconText(UserText.decode(bytes), file.toString(), syntax);
        }
        this.chain = new ArrayList<>(includedBy);
        chain.add(file);
    }

    /** @throws ConfigException naming the file, the line and the cause */
    static Config parse(Path file) {
        try {
            return new ConfigFile(file, syntaxOf(file), List.of()).parse();
        } catch (IOException e) {
            throw new ConfigException.Generic(file + ": cannot be read", e);
        }
    }

    private Config parse() {
        return text.parse(this);
    }

    private static ConfigSyntax syntaxOf(Path file) {
        String name = file.toString();
        if (name.endsWith(".properties")) {
            return ConfigSyntax.PROPERTIES;
        }
        return name.endsWith(".json") ? ConfigSyntax.JSON : ConfigSyntax.CONF;
    }

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
        return this;
    }

    /** Handles {@code include "name"}. The name is a URL, or a file relative to this one that is read as HOCON. */
    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
        Optional<URL> url = asUrl(name);
        if (url.isPresent()) {
            return includeURL(context, url.get());
        }
        return includePath(name, file.resolveSibling(path(name, name)), ConfigSyntax.CONF);
    }

    private static Optional<URL> asUrl(String name) {
        try {
            return Optional.of(new URI(name).toURL());
        } catch (URISyntaxException | MalformedURLException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Handles {@code include file("name")}. The name is relative to the working directory. */
    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File name) {
        Path target = path(name.getPath(), name.getPath());
        return includePath(name.getPath(), target, syntaxOf(target));
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
        if (url.getProtocol().equals("file")) {
            Path target = path(url.toString(), decodedPath(url));
            return includePath(url.toString(), target, syntaxOf(target));
        }
        try {
            return ConfigFactory.parseURL(url, REQUIRED).root();
        } catch (ConfigException.IO e) {
            throw text.includeRefusal(url.toString(), String.valueOf(e.getMessage()));
        }
    }

    private static String decodedPath(URL url) {
        try {
            return url.toURI().isOpaque() ? url.getPath() : url.toURI().getPath();
        } catch (URISyntaxException e) {
            return url.getPath();
        }
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String name) {
        try {
            return ConfigFactory.parseResourcesAnySyntax(name, REQUIRED).root();
        } catch (ConfigException.IO e) {
            throw text.includeRefusal(name, "it is not on the class path");
        }
    }

    private Path path(String name, String path) {
        try {
            return Path.of(path);
        } catch (InvalidPathException e) {
            throw text.includeRefusal(name, e.getReason());
        }
    }

    /** Includes a path. A name without a known extension matches each file with such an extension, or else the file itself. */
    private ConfigObject includePath(String name, Path target, ConfigSyntax syntax) {
        Stream<String> extensions = EXTENSIONS.stream().anyMatch(name::endsWith) ? Stream.empty() : EXTENSIONS.stream();
        return extensions
                .map(extension -> Path.of(target + extension))
                .filter(Files::exists)
                .map(found -> read(name, found, syntaxOf(found)))
                .reduce(Config::withFallback)
                .orElseGet(() -> read(name, target, syntax))
                .root();
    }

    private Config read(String name, Path target, ConfigSyntax syntax) {
        if (Files.notExists(target)) {
            throw text.includeRefusal(name, "there is no file " + target.toAbsolutePath());
        }
        try {
            for (Path including : chain) {
                if (Files.isSameFile(including, target)) {
                    throw text.includeRefusal(name, target + " includes itself");
                }
            }
            return new ConfigFile(target, syntax, chain).parse();
        } catch (IOException e) {
            throw text.includeRefusal(name, target + " cannot be read");
        }
    }
}
