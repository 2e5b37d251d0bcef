<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests\Support;

use Closure;
use Pogod\Laravel\Tests\Support\Bench\Processes;
use Pogod\Laravel\Tests\Support\Bench\Way;
use Pogod\Tests\Server;
use Redis;

/** A fresh application with the server of one way of the benchmark. Nothing is handled before work(). */
final class Deployment
{
    private const PHP = 'pogod php -d opcache.enable_cli=1';

    public readonly Project $project;
    private readonly Closure $count;
    private ?Closure $consumersAtWork = null; // a node has its own workers
    private ?Redis $redis = null;
    private string $dsn = 'pogod://default';
    private ?int $server = null;

    /** @var list<int> process ids of messenger:consume */
    private array $consumers = [];

    public function __construct(Way $way, private readonly int $workers)
    {
        $this->project = Project::installed('bench');
        $this->project->run('sync --file-system .');
        match (true) {
            $way === Way::Memory => $this->startInMemory(),
            $way->usesRedis() => $this->startRedis($way),
            default => $this->startNode($way),
        };
    }

    /** Messages a second from one process, which waits for each answer. */
    public function dispatch(float $seconds): float
    {
        return $this->project->evaluate("\$seconds = $seconds;" . <<<'PHP'
            $bus->dispatch($message = new App\Nothing(str_repeat('x', 256)));
            $began = hrtime(true);
            $took = 0;
            for ($sent = 0; $took < $seconds; $sent++) {
                $bus->dispatch($message);
                $took = (hrtime(true) - $began) / 1e9;
            }

            return $sent / $took;
            PHP, ['MESSENGER_TRANSPORT_DSN' => $this->dsn], self::PHP);
    }

    /** Copies a dispatched message until so many wait. */
    public function fill(int $messages): void
    {
        while ($this->count() < $messages) {
            if ($this->redis) {
                $fields = current($this->redis->xRange('messages', '-', '+', 1));
                $pipeline = $this->redis->pipeline();
                array_map(fn () => $pipeline->xAdd('messages', '*', $fields), range(1, 1000));
                $pipeline->exec();
            } else {
                $job = json_decode(pogo_queue_list('default', 'ready', 1))->jobs[0];
                $options = ['name' => $job->name, 'max_attempts' => 0, 'max_crashes' => 0];
                $answer = pogo_queue_push_many('default', array_fill(0, 1000, $job->payload), $options);
                throw_unless(json_decode($answer)->ok, $answer);
            }
        }
    }

    /** It waits until the work has begun. A process that boots has short-lived children, which php() must not find. */
    public function work(): void
    {
        if (!$this->consumersAtWork) {
            $backlog = $this->count();
            pogo_queue_resume('default');
            $this->project->await('a message is handled', fn () => $this->count() < $backlog);

            return;
        }

        foreach (range(1, $this->workers) as $i) {
            $env = ['MESSENGER_TRANSPORT_DSN' => "$this->dsn&consumer=worker$i"];
            $consumer = $this->project->start(self::PHP . ' bin/console messenger:consume async', $env);
            $this->consumers[] = $consumer->getPid();
        }
        $this->project->await('all work', fn () => count(($this->consumersAtWork)()) === $this->workers);
    }

    public function server(): Processes
    {
        return new Processes((array) $this->server);
    }

    public function php(): Processes
    {
        return new Processes([...$this->consumers, ...Processes::below($this->consumers ?: [$this->server])]);
    }

    /** The messages that are not handled yet. */
    public function count(): int
    {
        clearstatcache();

        return ($this->count)();
    }

    public function close(): void
    {
        $this->project->close();
        $this->project->run('rm -rf .pogod appendonlydir dump.rdb var/acks-*');
    }

    /** Each consumer of EndlessTransport has a file, whose size is its acks. */
    private function startInMemory(): void
    {
        $this->dsn = 'endless://default?';
        $this->consumersAtWork = $files = fn () => glob("{$this->project->dir}/var/acks-*");
        $this->count = fn () => PHP_INT_MAX - array_sum(array_map(filesize(...), $files()));
    }

    private function startRedis(Way $way): void
    {
        $socket = "{$this->project->dir}/redis.sock";
        $sync = $way === Way::RedisAlways ? '--appendonly yes --appendfsync always' : '';
        $command = "redis-server --port 0 $sync --unixsocket " . escapeshellarg($socket);
        $this->server = $this->project->start($command)->getPid();
        $this->project->await('Redis listens', fn () => @stream_socket_client("unix://$socket"));

        $this->dsn = "redis://$socket?stream=messages";
        $this->redis = new Redis();
        $this->redis->connect($socket);
        $this->consumersAtWork = fn () => $this->redis->xInfo('CONSUMERS', 'messages', 'symfony');
        $this->count = fn () => $this->redis->xLen('messages');
    }

    private function startNode(Way $way): void
    {
        $this->project->write('.env.local', "MESSENGER_TRANSPORT_DSN=$this->dsn\n");
        $this->project->run('rm pogod.toml queue-worker.php && pogod init');

        // Both sides get as many processes.
        $toml = Way::setWorkerKey($this->project->read('pogod.toml'), 'processes', "$this->workers");
        $this->project->write('pogod.toml', $way->configure($toml));

        $this->server = (new Server($this->project))->start()->connect()->process->getPid();
        throw_unless(json_decode($answer = pogo_queue_pause('default'))->ok, $answer);
        $this->count = function (): int {
            $queue = json_decode(pogo_queue_status('default'))->queues[0];

            return $queue->pending + $queue->reserved + $queue->delayed;
        };
    }
}
