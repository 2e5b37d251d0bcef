<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Support\Str;
use Pogod\Attempts\Outcome;
use Pogod\Client;
use Pogod\Laravel\Node;
use Pogod\Laravel\Queue\PogodJob;
use Pogod\Tests\Directory;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;
use Symfony\Component\Process\Process;

/**
 * Who does the jobs of a test. With WORKERS=remote, stock queue:work takes the place of the node's [[worker]]. Neither
 * it nor the test's own process has pogo.so then, and the application reaches the node over TCP with a token.
 *
 * That run has the classes of the group ANY, without the tests of the group ON_NODE.
 */
final class Workers
{
    public const ANY = 'any-workers';
    public const ON_NODE = 'workers-on-node';

    public const TOKEN = 'pogod_of-the-workers';

    public static function areRemote(): bool
    {
        return getenv('WORKERS') === 'remote';
    }

    /** The command of the application's PHP. */
    public static function php(): string
    {
        return self::areRemote() ? PlainPhp::command() : 'pogod php';
    }

    /** It reaches the node as the application does. */
    public static function client(): Client
    {
        return Node::client();
    }

    /** Settles a job behind its back. */
    public static function settle(PogodJob $job, Outcome $outcome): void
    {
        (fn () => $this->attempt->lease->settle($outcome, null))->call($job);
    }

    /** Starts the project's node, and the workers that its pogod.toml asks for. */
    public static function serve(Project $project): Server
    {
        $server = new Server($project);
        if (!self::areRemote()) {
            return $server->start()->connect();
        }

        $table = Str::betweenFirst($project->read('pogod.toml'), "\n[[worker]]\n", "\n[");
        $processes = (int) Str::after($table, "\nprocesses = ");
        $project->replace('pogod.toml', $table, str_replace("processes = $processes", 'processes = 0', $table));
        self::addToken($project);
        self::setUrl($project, self::urlOf($server));

        $server->start()->connect();
        for (; $processes > 0; $processes--) {
            self::supervise($project, self::optionsOf($table));
        }

        return $server;
    }

    public static function addToken(Directory $project): void
    {
        $token = "\n[[admin.tokens]]\nname = 'workers'\nrole = 'app'\nhash = 'sha256:%s'\n";
        $project->write('pogod.toml', $project->read('pogod.toml') . sprintf($token, hash('sha256', self::TOKEN)));
    }

    public static function urlOf(Server $server): string
    {
        return "http://{$server->env['POGOD_ADMIN_LISTEN']}";
    }

    /** Writes the address and the token to .env, and tells the application if it has booted in this process. */
    public static function setUrl(Project $project, string $url): void
    {
        $project->write('.env', $project->read('.env') . "\nPOGOD_URL=$url\nPOGOD_TOKEN=" . self::TOKEN . "\n");
        if (app()->bound('config') && base_path() === $project->dir) {
            config(['services.pogod.url' => $url, 'services.pogod.token' => self::TOKEN]);
        }
    }

    /** Starts a remote queue:work, and starts it again whenever it ends. */
    private static function supervise(Project $project, string $options): Process
    {
        $script = escapeshellarg(__DIR__ . '/../supervise.php');

        return $project->start(PlainPhp::command() . " $script --timeout=600 $options");
    }

    /** Makes --queue of the queues of a [[worker]], --tries=3 of its QUEUE_TRIES = "3", and so on. */
    private static function optionsOf(string $table): string
    {
        preg_match_all('/QUEUE_(\w+) = "(.*?)"/', $table, $found, PREG_SET_ORDER);
        $found[] = [1 => 'QUEUE', implode(',', json_decode('[' . Str::betweenFirst($table, 'queues = [', ']') . ']'))];

        return implode(' ', array_map(fn (array $one): string => '--' . strtolower($one[1]) . "=$one[2]", $found));
    }
}
