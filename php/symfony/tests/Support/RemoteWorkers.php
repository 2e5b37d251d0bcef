<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests\Support;

use Pogod\Tests\Directory;
use Pogod\Tests\Server;

/**
 * With WORKERS=remote, the tests of the group "jobs" get remote workers in place of each [[worker]].
 * Those and all commands of ../bin/console run without pogo.so, and reach the nodes over TCP with a token. Without that
 * switch, this class does nothing.
 */
final class RemoteWorkers
{
    private const TOKEN = 'pogod_the-token-of-the-tests';

    private function __construct(private Directory $project, private array $commands, private int $nodes)
    {
    }

    /** @param list<Server> $nodes they have not started yet, because this changes pogod.toml */
    public static function prepare(Directory $project, array $nodes): self
    {
        if (!self::areUsed()) {
            return new self($project, [], 0);
        }

        $parts = explode('[[worker]]', preg_replace('/#.*/', '', $project->read('pogod.toml')));
        $rest = array_shift($parts);
        $workers = array_map(fn (string $part) => parse_ini_string($part, scanner_mode: INI_SCANNER_RAW), $parts);

        // A [[worker]] also declares its queues.
        foreach (json_decode($workers[0]['queues']) as $queue) {
            $rest .= str_contains($rest, "[queue.$queue]") ? '' : "[queue.$queue]\n";
        }
        $hash = hash('sha256', self::TOKEN);
        $project->write('pogod.toml', "{$rest}[[admin.tokens]]\nname = 'app'\nrole = 'app'\nhash = 'sha256:$hash'\n");

        $urls = implode(',', array_map(fn (Server $node) => "http://{$node->env['POGOD_ADMIN_LISTEN']}", $nodes));
        $project->write('var/remote.env', "POGOD_URL=$urls POGOD_TOKEN=" . self::TOKEN);

        return new self($project, array_merge(...array_map(self::commandsOf(...), $workers)), count($nodes));
    }

    public static function areUsed(): bool
    {
        return getenv('WORKERS') === 'remote';
    }

    /** The variables for a command. Such a remote worker does not stop a handler that is late. */
    public static function withoutPcntl(): array
    {
        $functions = implode(',', get_extension_funcs('pcntl'));

        return ['REMOTE_PHP' => getenv('REMOTE_PHP') . " -d disable_functions=$functions"];
    }

    /** Each process is started again when it ends, as by Supervisor. */
    public function start(): void
    {
        foreach (array_merge(...array_fill(0, $this->nodes, $this->commands)) as $command) {
            $this->project->start("sh -c 'while :; do setpriv --pdeathsig KILL console $command; sleep 0.05; done'");
        }
    }

    /** @return list<string> one for each process of a [[worker]] */
    private static function commandsOf(array $keys): array
    {
        if ($keys['script'] === 'outbox-worker.php') {
            return ['pogod:outbox --work'];
        }

        $transports = str_replace('default', 'async', implode(' ', json_decode($keys['queues'])));
        $limit = isset($keys['max_jobs']) ? "--limit=$keys[max_jobs]" : '';

        return array_fill(0, (int) $keys['processes'], "messenger:consume $transports $limit --sleep=0.05");
    }
}
