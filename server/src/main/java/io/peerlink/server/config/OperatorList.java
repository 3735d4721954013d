package io.peerlink.server.config;

import com.google.protobuf.ByteString;
import io.peerlink.server.config.ServerConfig.Access;
import io.peerlink.server.config.ServerConfig.Operator;
import io.peerlink.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current operators: those in the configuration, plus those last loaded from {@code access.operators-file}. Only one thread may call
 * {@link #reload}. The other methods are thread-safe.
 */
public final class OperatorList {
    private static final Logger LOGGER = LoggerFactory.getLogger(OperatorList.class);

    private final Access access;
    private volatile List<Operator> operators;
    private volatile Optional<LocalOperator> local = Optional.empty();
    private String loadedText = "";
    /** The last logged load error, to avoid repeating it on every reload. */
    private String lastError = "";
    /** The number of failed reloads. */
    private final AtomicLong refused = new AtomicLong();

    private OperatorList(Access access) {
        this.access = access;
        this.operators = access.operators();
    }

    /**
     * Creates the list and loads the operators file, if one is configured. If the file is invalid, only the operators in the configuration
     * apply until it is fixed, so that a bad file does not stop messaging.
     */
    public static OperatorList of(ServerConfig config) {
        OperatorList list = new OperatorList(config.access());
        list.reload();
        return list;
    }

    /** Returns the reason why the configured operators file cannot be loaded, if any. */
    public static Optional<String> fault(ServerConfig config) {
        OperatorList list = new OperatorList(config.access());
        try {
            if (config.access().operatorsFile().isPresent()) {
                list.load(config.access().operatorsFile().get());
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Reloads the file if it has changed. If it is invalid, keeps the previous operators. Blocks to read a small file. */
    public void reload() {
        access.operatorsFile().ifPresent(file -> {
            try {
                load(file);
                lastError = "";
            } catch (IOException e) {
                refused.incrementAndGet();
                String why = String.valueOf(e.getMessage());
                if (!why.equals(lastError)) {
                    lastError = why;
                    LOGGER.error("{}; keeping the previous operators: {}", why, names());
                }
            }
        });
    }

    private void load(Path file) throws IOException {
        UserText text = OperatorsReader.text(file);
        if (text.content().equals(loadedText)) {
            return;
        }
        List<String> problems = new ArrayList<>();
        OperatorsReader reader = new OperatorsReader(problems);
        // Add the configured operators first, to detect a name or key that appears in both places.
        access.operators().forEach(known -> reader.addOperator(known, ""));
        reader.addFromText(text, file);
        if (!problems.isEmpty()) {
            throw new IOException(String.join("; ", problems));
        }
        operators = reader.operators();
        loadedText = text.content();
        LOGGER.info("loaded {}; the operators are now {}", file, names());
    }

    private List<String> names() {
        return operators.stream().map(Operator::name).toList();
    }

    /** Returns the operator with this public key. */
    public Optional<Operator> withKey(ByteString publicKey) {
        return operators.stream()
                .filter(operator -> operator.publicKey().equals(publicKey))
                .findFirst();
    }

    public void setLocal(LocalOperator operator) {
        local = Optional.of(operator);
    }

    /** Returns the local operator if this is its token. */
    public Optional<Operator> withLocalToken(String token) {
        return local.filter(operator -> operator.has(token)).map(LocalOperator::operator);
    }

    /** Returns the number of failed reloads. It increases with every attempt while the file is invalid. */
    public long refused() {
        return refused.get();
    }
}
