<?php

declare(strict_types=1);

namespace Pogod\Check;

use Pogod\Node\Gateway;
use RuntimeException;

/**
 * How the node says that it is set up.
 *
 * @internal
 */
final class NodeSetup
{
    /** It is longer than the node waits for another member. */
    private const SECONDS = 15;

    /** So many of the longest names fit into a request. */
    private const QUEUES_AT_ONCE = 8;

    /** @var array<string, mixed> */
    private readonly array $said;

    /** @throws RuntimeException */
    public function __construct(private readonly Gateway $node)
    {
        $this->said = $this->ask([]);
    }

    /** Whether the node runs the pogod.toml of an application. */
    public function compareWith(string $directory): Finding
    {
        $deployed = Machine::lasting($directory) . '/pogod.toml';
        $files = array_column($this->said['files'], 'sha256', 'path');
        $restartFor = implode(', ', $this->said['restart_for']);

        if (is_file($deployed) && !in_array(hash_file('sha256', $deployed), $files, true)) {
            return $this->node->usesUrl()
                ? Finding::problem("The node at POGOD_URL does not run $deployed.", 'Deploy it there, or delete it.')
                // @mago-expect analysis:less-specific-argument a path is no number
                : self::otherFile($deployed, array_keys($files));
        }
        if ($restartFor !== '') {
            return Finding::problem("The node has not applied $restartFor.", 'Restart it.');
        }
        if ($this->said['ignored'] !== []) {
            return Finding::note(...$this->said['ignored']);
        }

        return Finding::ok(is_file($deployed) ? "It runs $deployed." : 'It answers.');
    }

    /** @return list<array{name: string, paused: bool, overdue: bool}> */
    public function schedulers(): array
    {
        return $this->said['schedulers'];
    }

    /**
     * @param list<string> $queues
     *
     * @return array<array-key, bool> those that no worker takes, each with whether it is parked
     */
    public function unserved(array $queues): array
    {
        $unserved = [];
        foreach (array_chunk($queues, self::QUEUES_AT_ONCE) as $some) {
            $said = $this->ask($some);
            if ($said['unserved'] !== $said['parked'] && !$said['certain']) {
                throw new RuntimeException('A node of the cluster does not answer, and the others do not take '
                    . Finding::quoted($said['unserved']) . '.');
            }
            $unserved += array_fill_keys($said['parked'], true) + array_fill_keys($said['unserved'], false);
        }

        return $unserved;
    }

    /** @param list<string> $paths of the node's files */
    private static function otherFile(string $deployed, array $paths): Finding
    {
        $isDeployed = static fn (string $path): bool => @realpath($path) === realpath($deployed);
        if (array_filter($paths, $isDeployed) !== []) {
            return Finding::problem("The node runs another version of $deployed.", 'Run `pogod config reload`.');
        }
        if ($paths === []) {
            return Finding::problem("The node runs without $deployed.", 'Give that file to `pogod serve --config`.');
        }

        return Finding::problem(
            'The node runs ' . implode(' with ', $paths) . ", and not $deployed.",
            "Write this under [node] in $paths[0], remove the tables that are copies, and reload:",
            'include = ' . Finding::quoted([$deployed]),
        );
    }

    /**
     * @param list<string> $queues
     *
     * @return array<string, mixed>
     */
    private function ask(array $queues): array
    {
        $query = $queues === [] ? '' : '?queues=' . rawurlencode(implode(' ', $queues));
        $answer = $this->node->http(self::SECONDS)->read("setup$query", 'files');

        return $answer->expect('tell of its set-up', RuntimeException::class);
    }
}
