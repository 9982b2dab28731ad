import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/**
 * Sets up TLS and SASL, and then runs the main class that its first argument names. The second is the member's zoo.cfg.
 *
 * <p>It is also the JAAS configuration, so that no password reaches a volume, the command line or the system properties.
 */
public final class Launcher extends Configuration {
    private static final String LOGIN_MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule";
    /** Has one file per password, named after its login, and the certificates. */
    private static final Path FILES = Paths.get(System.getenv("SECURITY_DIR"));

    public static void main(String[] arguments) throws Exception {
        Path config = Paths.get(arguments[1]);
        String settings = "\n" + System.getenv("SECURITY_SETTINGS");
        boolean hasTls = Files.exists(FILES.resolve("tls.crt"));
        if (hasTls) {
            settings += KeyStores.start(FILES);
        }
        if (hasTls || System.getenv("HAS_TENANTS") != null) {
            removeClientAddresses(config.getParent());
        }
        Files.write(config, settings.getBytes(StandardCharsets.UTF_8), StandardOpenOption.APPEND);
        if (Files.exists(FILES.resolve("users")) || Files.exists(FILES.resolve("members"))) {
            Configuration.setConfiguration(new Launcher());
        }
        String[] rest = Arrays.copyOfRange(arguments, 1, arguments.length);
        Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, (Object) rest);
    }

    /**
     * Leaves the plaintext port to zoo.cfg. A reconfig can't close it, because the server fails to bind the same port on another address.
     * This also keeps Curator from sending TLS clients to that port, and before 5.6 from dropping a tenant's chroot (CURATOR-593).
     */
    private static void removeClientAddresses(Path directory) throws IOException {
        Path temporary = directory.resolve("server-list.new");
        try (DirectoryStream<Path> lists = Files.newDirectoryStream(directory, "zoo.cfg.dynamic*")) {
            for (Path list : lists) {
                String before = read(list);
                String after = before.replaceAll("(?m)^(server\\.[^;\\n]*);.*$", "$1");
                if (!after.equals(before)) {
                    Files.write(temporary, after.getBytes(StandardCharsets.UTF_8), StandardOpenOption.CREATE,
                            StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
                    Files.move(temporary, list, StandardCopyOption.ATOMIC_MOVE);
                }
            }
        }
    }

    @Override
    public AppConfigurationEntry[] getAppConfigurationEntry(String context) {
        Map<String, String> options = new HashMap<>();
        try {
            if (context.equals("Server")) {
                addUsers(FILES.resolve("users"), options);
            } else if (context.equals("QuorumServer")) {
                addUsers(FILES.resolve("members"), options);
            } else if (context.equals("QuorumLearner")) {
                String login = System.getenv("MEMBER_LOGIN");
                options.put("username", login);
                options.put("password", read(FILES.resolve("members").resolve(login)));
            }
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
        if (options.isEmpty()) {
            return null;
        }
        return new AppConfigurationEntry[] {
            new AppConfigurationEntry(LOGIN_MODULE, AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, options)
        };
    }

    private static void addUsers(Path directory, Map<String, String> options) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        try (DirectoryStream<Path> passwords = Files.newDirectoryStream(directory)) {
            for (Path password : passwords) {
                options.put("user_" + password.getFileName(), read(password));
            }
        }
    }

    static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
