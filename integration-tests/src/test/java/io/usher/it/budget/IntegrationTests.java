package io.usher.it.budget;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;

import io.usher.it.fixture.Fixture;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds the test methods of the classes that Failsafe runs. */
final class IntegrationTests {

    /**
     * @param tags those of the method and its class
     * @param fixture the name of the fixture that its class takes
     */
    record Story(String className, String method, List<String> tags, Optional<String> fixture) {
        String name() {
            return className + "#" + method;
        }

        boolean isSelectedBy(String name) {
            return name.equals(className) || name.equals(name());
        }
    }

    private IntegrationTests() {}

    static List<Story> all() {
        return ReflectionSupport.streamAllClassesInPackage(
                        "io.usher.it", type -> true, name -> name.matches(".*(IT|Stories)"))
                .flatMap(type -> findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN).stream())
                .map(IntegrationTests::describe)
                .toList();
    }

    private static Story describe(Method method) {
        Class<?> type = method.getDeclaringClass();
        List<String> tags = Stream.of(type, method)
                .flatMap(element -> findRepeatableAnnotations(element, Tag.class).stream())
                .map(Tag::value)
                .toList();
        Optional<String> fixture = Stream.concat(Stream.of(type.getDeclaredConstructors()), Stream.of(method))
                .flatMap(executable -> Stream.of(executable.getParameterTypes()))
                .filter(Fixture.class::isAssignableFrom)
                .map(Class::getSimpleName)
                .findFirst();
        return new Story(type.getSimpleName(), method.getName(), tags, fixture);
    }
}
