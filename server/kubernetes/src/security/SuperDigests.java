import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** Replaces the digest scheme while the super-user has two passwords. ZooKeeper itself takes only one. */
public final class SuperDigests extends DigestAuthenticationProvider {
    @Override
    public KeeperException.Code handleAuthentication(ServerCnxn connection, byte[] credentials) {
        try {
            if (generateDigest(new String(credentials, StandardCharsets.UTF_8)).equals(System.getenv("OTHER_SUPER_DIGEST"))) {
                connection.addAuthInfo(new Id("super", ""));
            }
        } catch (NoSuchAlgorithmException error) {
            return KeeperException.Code.AUTHFAILED;
        }
        return super.handleAuthentication(connection, credentials);
    }
}
