package io.usher.node.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.config.Address;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginBrokersTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            nothing has changed          | m2 m3 m1       | 0 | m1 m2 m3 | m2 m3 m1
            the site has grown           | m1             | 0 | m1 m2 m3 | m1 m2 m3
            the first is dead            | m1 m2 m3       | 1 | m1 m2 m3 | m2 m3 m1
            the first was replaced       | m1 m2 m3       | 1 | m2 m3 m4 | m2 m3 m4 m1
            a load balancer answers      | lb m1          | 0 | m1 m2    | lb m1 m2
            too many others are dropped  | m4 m5 m3 m2 m1 | 1 | m5 m6    | m5 m3 m2 m1 m6
            """)
    void ordersTheBrokers(String story, String known, int passedOver, String ofSite, String expected) {
        assertThat(LoginBrokers.inOrder(addresses(known), passedOver, addresses(ofSite)))
                .as(story)
                .isEqualTo(addresses(expected));
    }

    private static List<Address> addresses(String names) {
        return Stream.of(names.split(" ")).map(name -> new Address(name, 7400)).toList();
    }
}
