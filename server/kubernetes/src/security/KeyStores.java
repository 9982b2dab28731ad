import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the mounted tls.crt, tls.key and ca.crt into ZooKeeper's key store and trust store, and again whenever they change.
 *
 * <p>ZooKeeper can't use the mount itself: it needs a PKCS #8 key in one file with its certificate, and misses the kubelet's updates.
 */
public final class KeyStores implements Runnable {
    private static final int POLL_INTERVAL_MS = 5000;
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z ]+)-----([A-Za-z0-9+/=\\s]+)-----END");

    private final Path source;
    private final Path keyStore;
    private final Path trustStore;

    private KeyStores(Path source, Path target) {
        this.source = source;
        keyStore = target.resolve("keystore.pem");
        trustStore = target.resolve("truststore.pem");
    }

    /** Writes the stores to memory, keeps them current, and returns the lines of zoo.cfg that name them. */
    static String start(Path source) throws IOException, GeneralSecurityException {
        KeyStores stores = new KeyStores(source, Files.createTempDirectory(Paths.get("/dev/shm"), "tls"));
        stores.update();
        Thread thread = new Thread(stores, "key-stores");
        thread.setDaemon(true);
        thread.start();
        String settings = "";
        for (String prefix : Arrays.asList("ssl", "ssl.quorum")) {
            settings += prefix + ".keyStore.location=" + stores.keyStore + "\n" + prefix + ".trustStore.location=" + stores.trustStore + "\n";
        }
        return settings;
    }

    @Override
    public void run() {
        String reported = "";
        while (true) {
            try {
                Thread.sleep(POLL_INTERVAL_MS);
                update();
                reported = "";
            } catch (InterruptedException stopped) {
                return;
            } catch (IOException | GeneralSecurityException | RuntimeException error) {
                if (!error.toString().equals(reported)) {
                    reported = error.toString();
                    System.err.println("WARN Keeping the previous certificate: " + reported);
                }
            }
        }
    }

    private void update() throws IOException, GeneralSecurityException {
        List<Certificate> chain = certificates("tls.crt");
        List<Certificate> trusted = certificates("ca.crt");
        if (Files.exists(source.resolve("other-ca.crt"))) {
            trusted.addAll(certificates("other-ca.crt"));
        }
        String key = pem("PRIVATE KEY", privateKey(chain.get(0).getPublicKey()).getEncoded());
        replace(trustStore, pem(trusted));
        replace(keyStore, key + pem(chain));
    }

    private List<Certificate> certificates(String file) throws IOException, GeneralSecurityException {
        List<Certificate> certificates = new ArrayList<>();
        for (Matcher block = BLOCK.matcher(Launcher.read(source.resolve(file))); block.find(); ) {
            if (block.group(1).equals("CERTIFICATE")) {
                certificates.add(CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(decode(block))));
            }
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException(file + " has no certificate");
        }
        return certificates;
    }

    /** Reads a key in PKCS #8, PKCS #1 or SEC 1, and checks that it belongs to the certificate. */
    private PrivateKey privateKey(PublicKey publicKey) throws IOException, GeneralSecurityException {
        for (Matcher block = BLOCK.matcher(Launcher.read(source.resolve("tls.key"))); block.find(); ) {
            if (!block.group(1).endsWith("PRIVATE KEY")) {
                continue;
            }
            byte[] encoded = block.group(1).equals("PRIVATE KEY") ? decode(block) : toPkcs8(decode(block), publicKey.getEncoded());
            PrivateKey key = KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            Signature signature = Signature.getInstance(publicKey.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            if (signature.verify(signed)) {
                return key;
            }
        }
        throw new GeneralSecurityException("tls.key has no unencrypted key for tls.crt");
    }

    /** Wraps a key with the algorithm identifier of its public key, which is the first element there and shorter than 128 bytes. */
    private static byte[] toPkcs8(byte[] key, byte[] publicKey) throws IOException {
        int start = publicKey[1] < 0 ? 2 + (publicKey[1] & 0x7f) : 2;
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        fields.write(der(0x02, new byte[] {0}));
        fields.write(publicKey, start, 2 + publicKey[start + 1]);
        fields.write(der(0x04, key));
        return der(0x30, fields.toByteArray());
    }

    private static byte[] der(int tag, byte[] content) throws IOException {
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        if (content.length > 0xff) {
            element.write(0x82);
            element.write(content.length >> 8);
        } else if (content.length > 0x7f) {
            element.write(0x81);
        }
        element.write(content.length);
        element.write(content);
        return element.toByteArray();
    }

    private static byte[] decode(Matcher block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }

    private static String pem(List<Certificate> certificates) throws GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        for (Certificate certificate : certificates) {
            text.append(pem("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + label + "-----\n";
    }

    private static void replace(Path file, String text) throws IOException {
        if (!Files.exists(file) || !Launcher.read(file).equals(text)) {
            Path temporary = Files.write(file.resolveSibling("new"), text.getBytes(StandardCharsets.US_ASCII));
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
