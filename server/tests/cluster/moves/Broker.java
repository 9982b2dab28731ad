import java.time.Duration;
import java.util.*;
import kafka.server.KafkaConfig;
import kafka.server.KafkaServer;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Time;

/** Runs a Kafka broker, adds a topic and an order, and reports all of both. Takes the connect string, the log folder and the order. */
public class Broker {
    public static void main(String[] args) throws Exception {
        var settings = Map.of("zookeeper.connect", args[0], "log.dirs", args[1], "listeners", "PLAINTEXT://127.0.0.1:0",
            "log.cleaner.enable", "false", "zookeeper.connection.timeout.ms", "60000",
            "zookeeper.set.acl", String.valueOf(System.getProperty("java.security.auth.login.config") != null));
        var broker = new KafkaServer(new KafkaConfig(settings), Time.SYSTEM, scala.Option.empty(), false);
        broker.startup();
        Map<String, Object> client = Map.of("bootstrap.servers", "127.0.0.1:" + broker.boundPort(new ListenerName("PLAINTEXT")));
        try (var admin = Admin.create(client);
             var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
             var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            admin.createTopics(List.of(new NewTopic(args[2], 3, (short) 1).configs(Map.of("retention.ms", "86400000")))).all().get();
            long last = producer.send(new ProducerRecord<>("orders", args[2])).get().offset();
            var partition = new TopicPartition("orders", 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            var orders = new ArrayList<String>();
            while (orders.size() <= last) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> orders.add(record.value()));
            }
            System.out.println("report: " + broker.clusterId() + " topics=" + new TreeSet<>(admin.listTopics().names().get()) + " orders=" + orders);
        }
        System.in.read();
        broker.shutdown();
        System.out.println("report: stopped");
    }
}
