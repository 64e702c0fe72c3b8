package io.usher.node;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Arrays;
import java.util.List;

/** Which packages make up each module, which modules may use which, and that packages form no cycle. */
class ModuleRules {
    @ArchTest
    static final ArchRule modulesDependDownwards = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .ensureAllClassesAreContainedInArchitectureIgnoring("io.usher.node")
            .layer("common")
            .definedBy(packages(
                    "acme",
                    "condition",
                    "config",
                    "enrollment",
                    "files",
                    "nla",
                    "pki",
                    "process",
                    "signin",
                    "siteconfig",
                    "telemetry",
                    "ticket",
                    "tls",
                    "wire"))
            .layer("rdp")
            .definedBy(packages("rdp"))
            .layer("web")
            .definedBy(packages("oidc", "web"))
            .layer("server")
            .definedBy(packages(
                    "accessrecord",
                    "api",
                    "backup",
                    "broker",
                    "configstore",
                    "factor",
                    "feed",
                    "founding",
                    "history",
                    "http",
                    "notice",
                    "offline",
                    "peer",
                    "power",
                    "primary",
                    "replication",
                    "rotation"))
            .layer("agent")
            .definedBy(packages("agent"))
            .layer("gateway")
            .definedBy(packages("gateway"))
            .layer("cli")
            .definedBy(packages("cli"))
            .layer("installer")
            .definedBy(packages("command.leave", "command.setup", "command.system"))
            .layer("broker-node")
            .definedBy("io.usher.node.command", "io.usher.node.command.backup..", "io.usher.node.command.local..")
            .whereLayer("broker-node")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("common")
            .mayNotAccessAnyLayer()
            .whereLayer("rdp")
            .mayOnlyAccessLayers("common")
            .whereLayer("web")
            .mayOnlyAccessLayers("common")
            .whereLayer("server")
            .mayOnlyAccessLayers("common", "web")
            .whereLayer("agent")
            .mayOnlyAccessLayers("common", "rdp")
            .whereLayer("gateway")
            .mayOnlyAccessLayers("common", "rdp", "web", "agent")
            .whereLayer("cli")
            .mayOnlyAccessLayers("common")
            .because("agents, gateways and commands run on other machines, and know a broker only through the API");

    /** A cycle between two trees of packages need not be one between single packages, so each depth is checked. */
    @ArchTest
    static void packagesFormNoCycleAtAnyDepth(JavaClasses classes) {
        int maxDepth =
                classes.stream().mapToInt(type -> segments(type).size()).max().orElseThrow();
        for (int depth = 1; depth <= maxDepth; depth++) {
            slices().assignedFrom(new PackagePrefix(depth))
                    .should()
                    .beFreeOfCycles()
                    .because("a package that can be read alone can be changed alone")
                    .check(classes);
        }
    }

    private static String[] packages(String... names) {
        return Arrays.stream(names).map(name -> "io.usher.node." + name + "..").toArray(String[]::new);
    }

    private static List<String> segments(JavaClass type) {
        return List.of(type.getPackageName().split("\\.", -1));
    }

    /** Groups classes by the first segments of their package's name. */
    private record PackagePrefix(int depth) implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            if (!type.getPackageName().startsWith("io.usher.node.")) {
                return SliceIdentifier.ignore();
            }
            List<String> segments = segments(type);
            return SliceIdentifier.of(String.join(".", segments.subList(0, Math.min(depth, segments.size()))));
        }

        @Override
        public String getDescription() {
            return "the first " + depth + " segments of their package";
        }
    }
}
