package kafka;

import io.ottla.broker.cli.Main;
import java.util.ArrayList;
import java.util.List;

/**
 * The main class under {@code kafka-server-start.sh}. It has the name and the arguments of Kafka's, since scripts find a
 * broker by them, with {@code ps}, {@code jps} or {@code jcmd}.
 */
public final class Kafka {
    private Kafka() {}

    /** @param args the file with the settings, and then pairs of {@code --override} and a setting */
    public static void main(String[] args) throws InterruptedException {
        List<String> start = new ArrayList<>(List.of("start", "--config"));
        for (String argument : args) {
            start.add(argument.equals("--override") ? "--set" : argument);
        }
        Main.main(start.toArray(new String[0]));
    }
}
