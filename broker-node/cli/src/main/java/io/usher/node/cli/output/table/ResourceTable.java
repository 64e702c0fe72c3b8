package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.LabelText;
import io.usher.node.cli.output.RouteText;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.node.wire.RuleText;
import io.usher.proto.v1.Resource;
import java.util.List;
import java.util.stream.Collectors;

/** Resources in tables. */
public final class ResourceTable {

    private static final SettingColumns<Resource> SETTINGS = new SettingColumns<>(Resource.getDescriptor());
    private static final TableLayout<Resource> VIEW = SETTINGS.layout(
                    Resource::getName,
                    List.of(
                            Column.of("NAME", resource -> Wording.id(resource.getName())),
                            Column.of("KIND", resource -> Wording.word(resource.getKind())),
                            Column.toned("STATE", ResourceTable::state),
                            SETTINGS.of("POOLS"),
                            SETTINGS.wide("FOLDER"),
                            Column.wide(
                                    "RULES",
                                    resource ->
                                            RuleText.of(resource.getFilterRulesList(), resource.getDefaultEffect())),
                            SETTINGS.wide("COMMAND"),
                            SETTINGS.wide("MAINTENANCE-MESSAGE"),
                            Column.wide(
                                    "USERS-LIMIT",
                                    resource -> Wording.limit(
                                            resource.getConcurrentUserLimit(), resource.getOverConcurrentUserLimit())),
                            Column.wide("REQUIRED", resource -> LabelText.of(resource.getRequiredLabelsList())),
                            Column.wide("PREFERRED", LabelText::preferred),
                            Column.wide("ROUTES", resource -> RouteText.of(resource.getRoutesList())),
                            Column.wide("ETAG", Resource::getEtag),
                            SETTINGS.of("DISPLAY-NAME")))
            .withDetail(Column.of("BLOCKED-BY-POOL", ResourceTable::inheritedBlocks));

    private ResourceTable() {}

    public static TableLayout<Resource> view() {
        return VIEW;
    }

    private static String inheritedBlocks(Resource resource) {
        return resource.getInheritedBlocksList().stream()
                .map(block -> Wording.word(block.getTransfer()) + " (set by " + Wording.id(block.getSource())
                        + " in pool " + Wording.id(block.getPool()) + ")")
                .collect(Collectors.joining(", "));
    }

    private static Cell state(Resource resource) {
        Cell.Tone tone = switch (resource.getState()) {
            case STATE_ENABLED -> Cell.Tone.GOOD;
            case STATE_MAINTENANCE -> Cell.Tone.ATTENTION;
            default -> Cell.Tone.NORMAL;
        };
        return new Cell(Wording.state(resource.getState()), tone);
    }
}
