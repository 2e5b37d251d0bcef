<?php

declare(strict_types=1);

namespace Pogod\Tests\Support;

use Pogod\Tests\Directory;
use Pogod\Tests\Server;
use Symfony\Component\Process\Process;

/** A node without an application behind client/dropping-proxy.php, and scripts on a PHP without pogo.so. */
abstract class RemoteCoreTestCase extends \PHPUnit\Framework\TestCase
{
    protected const TOKEN = 'pogod_of-the-worker';

    protected Directory $dir;
    protected Server $server;

    /** Of the node itself. */
    protected string $url;

    protected string $proxy;

    protected function setUp(): void
    {
        $this->dir = new Directory();
        $this->server = new Server($this->dir);
        $this->url = "http://{$this->server->host}:8082";
    }

    protected function tearDown(): void
    {
        $this->dir->close();
    }

    protected function serve(string $toml = ''): void
    {
        $toml .= "\n[queue]\nauto_create = true";
        $hash = hash('sha256', self::TOKEN);
        $this->dir->write('pogod.toml', "$toml\n[[admin.tokens]]\nname = 'w'\nrole = 'app'\nhash = 'sha256:$hash'\n");
        $this->dir->start($this->php('dropping-proxy.php') . " {$this->server->host}:8082");
        $this->startNode();
        $this->proxy = 'http://127.0.0.1:' . $this->dir->await('a port', fn () => $this->dir->read('proxy.port'));
    }

    /** The proxy refuses each repeat, so nobody can tell what has become of a first try. */
    protected function serveWithoutRepeats(): void
    {
        $this->serve();
        $this->dir->write('refuse-400', '/api/v1/repeat/');
    }

    protected function startNode(): void
    {
        $this->server->startWithoutWaiting('POGOD_WEB_ENABLED=false pogod serve')->connect();
        $this->dir->await('it listens', fn () => @stream_socket_client("tcp://{$this->server->host}:8082"));
    }

    /** Starts code with the variables of client/script.php. */
    protected function start(string $code, array $env = [], string $flags = ''): Process
    {
        $file = uniqid('code');
        $this->dir->write($file, $code);
        $env += ['POGOD_URL' => $this->proxy, 'POGOD_TOKEN' => self::TOKEN, 'TMPDIR' => $this->dir->dir];

        return $this->dir->start($this->php('script.php', $flags) . " $file", $env);
    }

    /** Runs code to its end, and returns its notes. */
    protected function evaluate(string $code, array $env = [], int $exit = 0, string $flags = ''): array
    {
        $this->dir->write('notes', '');
        $this->assertExits($exit, $this->start($code, $env, $flags));

        return $this->notes();
    }

    protected function assertExits(int $code, Process $process): void
    {
        $this->dir->await('the script has ended', fn () => !$process->isRunning());
        $this->assertSame($code, $process->getExitCode(), $this->dir->read('processes.log'));
    }

    protected function notes(int $atLeast = 0): array
    {
        $this->dir->await("there are $atLeast notes", fn () => count($this->lines('notes')) >= $atLeast);

        return array_map(fn (string $line): mixed => json_decode($line, true), $this->lines('notes'));
    }

    /** How often the proxy has seen a call, or "connect". */
    protected function seen(string $call): int
    {
        return count(array_keys($this->lines('proxy.log'), $call, true));
    }

    protected function jobs(string $queue, string $state = 'ready'): array
    {
        return json_decode(pogo_queue_list($queue, $state, 1000), true)['jobs'] ?? [];
    }

    private function lines(string $file): array
    {
        return array_slice(explode("\n", $this->dir->read($file)), 0, -1);
    }

    private function php(string $script, string $flags = ''): string
    {
        return PlainPhp::command() . " $flags " . escapeshellarg(__DIR__ . "/../client/$script");
    }
}
