package io.peerlink.client.identity;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.home.UserDirectories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A peer's name and Ed25519 key pair. Pass it to {@link io.peerlink.client.ClientBuilder#identity}; most applications
 * obtain it from {@link #loadOrCreate}. The private key is never exposed, except in its key file. Immutable and
 * thread-safe.
 *
 * <p>Names are case-insensitive. Methods that load, create or look up a key throw a {@link PeerLinkException} with
 * BAD_NAME if the name is invalid.
 */
public final class Identity {
    /** The length of an Ed25519 public key, encoded as X.509 SubjectPublicKeyInfo in DER. */
    public static final int PUBLIC_KEY_BYTES = 44;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final Pattern LOWER_NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

    private final String name;
    private final PrivateKey privateKey;
    private final byte[] publicKey;

    Identity(String name, PrivateKey privateKey, byte[] publicKey) {
        this.name = name;
        this.privateKey = privateKey;
        this.publicKey = publicKey;
    }

    /**
     * Returns the default directory for keys: {@code $XDG_DATA_HOME/peerlink}, or else {@code ~/.local/share/peerlink}.
     * The home directory is {@code user.home} if that is an existing directory, and {@code $HOME} otherwise.
     *
     * @throws PeerLinkException BAD_IDENTITY if neither is an absolute path
     */
    public static Path defaultDirectory() {
        return UserDirectories.ofProcess().requireData();
    }

    /**
     * <b>Internal:</b> not part of the SDK's API. Returns true if {@code name} is a valid peer or group name in the
     * lower-case form that routers send.
     */
    public static boolean isToldName(String name) {
        return LOWER_NAME.matcher(name).matches();
    }

    /** Returns true if {@code <directory>/keys/<name>.pem} exists. */
    public static boolean exists(Path directory, String name) {
        return Files.exists(KeyFile.path(directory, checkedName(name)));
    }

    /**
     * Loads an identity from {@code <directory>/keys/<name>.pem}.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file is missing, corrupt, or readable by every user
     */
    public static Identity load(Path directory, String name) {
        return KeyFile.read(KeyFile.path(directory, checkedName(name)), checkedName(name));
    }

    /**
     * Loads an identity like {@link #load}, or generates one if the key file does not exist. The file is written
     * atomically with mode 0600, in directories with mode 0700. Processes that create it concurrently all get the same
     * key.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be loaded or written
     */
    public static Identity loadOrCreate(Path directory, String name) {
        String folded = checkedName(name);
        Path file = KeyFile.path(directory, folded);
        if (!Files.exists(file)) {
            KeyFile.writeIfAbsent(file, generate(folded));
        }
        return KeyFile.read(file, folded);
    }

    /**
     * Loads or generates the replacement key for a key rotation, in {@code <directory>/keys/next/<name>.pem}. Pass it
     * to {@link io.peerlink.client.PeerLinkClient#rotateKey}, and then call {@link #adoptNext}.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be loaded or written
     */
    public static Identity loadOrCreateNext(Path directory, String name) {
        String folded = checkedName(name);
        Path file = KeyFile.nextPath(directory, folded);
        if (!Files.exists(file)) {
            KeyFile.writeIfAbsent(file, generate(folded));
        }
        return KeyFile.read(file, folded);
    }

    /** Returns true if a replacement key exists that has not been adopted yet. */
    public static boolean existsNext(Path directory, String name) {
        return Files.exists(KeyFile.nextPath(directory, checkedName(name)));
    }

    /**
     * Atomically replaces the current key file with the replacement key. The old key is lost.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be moved
     */
    public static void adoptNext(Path directory, String name) {
        String folded = checkedName(name);
        SecretFile.replace(KeyFile.nextPath(directory, folded), KeyFile.path(directory, folded));
    }

    /** Generates an identity that exists only in memory, for tests and short-lived programs. */
    public static Identity generate(String name) {
        try {
            KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            return new Identity(
                    checkedName(name), pair.getPrivate(), pair.getPublic().getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK does not support Ed25519", e);
        }
    }

    /** Returns the peer's name in lower case. */
    public String name() {
        return name;
    }

    /** Returns a copy of the public key, encoded as X.509 SubjectPublicKeyInfo in DER. */
    public byte[] publicKey() {
        return publicKey.clone();
    }

    /**
     * Returns the Ed25519 signature of {@code bytes}.
     *
     * @throws PeerLinkException BAD_IDENTITY if the private key is unusable
     */
    public byte[] sign(byte[] bytes) {
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(privateKey);
            signature.update(bytes);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new PeerLinkException(
                    ErrorCode.BAD_IDENTITY,
                    "cannot sign with the key of " + name,
                    "Restore the key file from a backup.",
                    false,
                    e);
        }
    }

    /**
     * Returns true if {@code signature} is a valid Ed25519 signature of {@code bytes}. Returns false for a malformed
     * key or signature.
     *
     * @param publicKey the signer's key, encoded like {@link #publicKey()}
     */
    public static boolean verify(byte[] publicKey, byte[] bytes, byte[] signature) {
        try {
            Signature verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(publicKey)));
            verifier.update(bytes);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            // The key or the signature is malformed.
            return false;
        }
    }

    byte[] privateKey() {
        return privateKey.getEncoded();
    }

    private static String checkedName(String name) {
        // Validate before folding the case, because some non-ASCII letters have ASCII lower-case forms.
        if (!NAME.matcher(name).matches()) {
            throw new PeerLinkException(
                    ErrorCode.BAD_NAME,
                    "'" + name + "' is not a valid name",
                    "Use 1 to 64 characters from a-z 0-9 . _ - and start with a letter or digit.",
                    false);
        }
        return name.toLowerCase(Locale.ROOT);
    }

    /** Omits the keys, so that the result is safe to log. */
    @Override
    public String toString() {
        return "Identity[" + name + "]";
    }
}
