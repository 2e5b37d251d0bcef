<?php

namespace App;

use Pogod\Symfony\Tests\Support\RemoteWorkers;
use Pogod\Tests\Directory;
use Pogod\Tests\Server;
use Psr\Container\ContainerInterface;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Stamp\TransportMessageIdStamp;
use Symfony\Component\Messenger\Stamp\TransportNamesStamp;
use Symfony\Component\Messenger\Transport\Serialization\PhpSerializer;
use Symfony\Component\Messenger\Transport\TransportInterface;
use Symfony\Component\Process\Process;

/** Plays scenarios in one way. Its one worker waits in a Gate, except during work(). */
final class Stage
{
    private const WORKED = ['async', 'low', 'json', 'zipped', 'limited', 'patient', 'bare', 'traced', 'hidden'];

    private Directory $project;
    private ?Process $command = null;
    private string $gate;
    private string $options;
    private array $queues;

    /** Whether the next scenario can go on with this worker and its queues. */
    private bool $reusable = false;

    /** @param 'doctrine'|'script'|'consume' $way */
    public function __construct(private string $way, public ContainerInterface $container)
    {
        $this->project = new Directory();
        $this->project->dir = __DIR__;
        if (RemoteWorkers::areUsed()) { // Doctrine's worker gets the same PHP, because the records have PHP's errors
            $this->project->write('var/remote.env', '');
        }
    }

    /** @return array<string, string> the record of each scenario */
    public function play(array $scenarios): array
    {
        $records = [];
        foreach ($scenarios as $name => $scenario) {
            if (isset($scenario['worker']) || !$this->reusable) {
                $this->start(...$scenario['worker'] ?? []);
            }
            $this->reusable = !isset($scenario['worker']);
            $this->project->write('var/ledger', '');

            $scenario[0]($this);
            $this->collectFailed();
            $records[$name] = $this->project->read('var/ledger');
        }
        $this->project->close();

        return $records;
    }

    public function send(object|array $messages, string|array $to = [], array $stamps = [], string $bus = 'bus'): self
    {
        $route = $to ? [new TransportNamesStamp($to)] : [];
        foreach (is_array($messages) ? $messages : [$messages] as $message) {
            $this->container->get($bus)->dispatch($message, [...$route, ...$stamps]);
        }

        return $this;
    }

    /** Sends as another program would: unsigned, and with these changes to the body. */
    public function forge(object $message, array $changes = [], string $to = 'async'): self
    {
        $serializer = new class ($changes) extends PhpSerializer {
            public function __construct(private array $changes)
            {
            }

            public function encode(Envelope $envelope): array
            {
                return ['body' => strtr(parent::encode($envelope)['body'], $this->changes)];
            }
        };
        $transport = $this->container->get('factory')->createTransport(getenv('SCHEME') . "://$to", [], $serializer);
        $transport->send(new Envelope($message));

        return $this;
    }

    /** Lets the worker run until its queues have only so many messages, in whatever state. */
    public function work(int $left = 0): self
    {
        unlink($this->gate);
        $this->await("$left messages are left", fn () => $this->count() <= $left);
        $this->hold();
        $this->reusable = $this->reusable && $left === 0;

        return $this;
    }

    /** Records what a command of Messenger prints. ID stands for the first failed message. */
    public function console(string $command, string $input = '', string $transport = 'failed'): self
    {
        $ids = [];
        foreach ([...$this->transport('failed')->all(), ...$this->transport('graveyard')->all()] as $envelope) {
            $ids[] = $envelope->last(TransportMessageIdStamp::class)->getId();
        }
        $line = 'console messenger:' . str_replace('ID', $ids[0] ?? '', $command)
            . (str_starts_with($command, 'failed:') ? " --transport=$transport" : '');
        $process = Process::fromShellCommandline("$line 2>&1", env: ['COLUMNS' => 500], input: $input);
        $status = $process->run();

        $text = str_replace([__DIR__, ...$ids], '*', $process->getOutput());
        $text = preg_replace(['/\d{4}-\d\d-\d\d[ T][\d:+]+/', '/#\d+/', '/[\s-]+/'], ['*', '*', ' '], $text);
        Ledger::note("status $status: $text");

        return $this;
    }

    public function transport(string $name): TransportInterface
    {
        return $this->container->get('transports')->get($name);
    }

    /** Begins anew, with empty queues. */
    private function start(string $options = '', array $queues = self::WORKED): void
    {
        $this->project->close();
        [$this->options, $this->queues] = [$options, $queues];

        $this->way === 'doctrine' ? $this->emptyTable() : $this->startNode();
        $this->command = null;
        $this->hold();
    }

    private function emptyTable(): void
    {
        $this->transport('async')->setup();
        SqliteFactory::database()->executeStatement('DELETE FROM messenger_messages');
        // No other number in the output of a command looks like such an id.
        SqliteFactory::database()->executeStatement(
            "DELETE FROM sqlite_sequence; INSERT INTO sqlite_sequence VALUES ('messenger_messages', 7000000)",
        );
    }

    private function startNode(): void
    {
        [$queues, $processes] = [json_encode($this->queues), (int) ($this->way === 'script')];
        $this->project->write('pogod.toml', <<<TOML
            [queue]
            auto_create = true
            backoff = []
            visibility_timeout = "10m"

            [[worker]]
            script = "queue-worker.php"
            queues = $queues
            processes = $processes
            env = { MESSENGER_OPTIONS = "$this->options", SCHEME = "pogod" }
            TOML);

        $node = new Server($this->project, uniqid('.'));
        RemoteWorkers::prepare($this->project, [$node]);
        $node->start()->connect();
    }

    private function hold(): void
    {
        $this->send(new Gate($this->gate = uniqid(__DIR__ . '/var/gate')));
        $this->await('the worker is held', fn () => file_exists($this->gate));
    }

    /** Meanwhile it starts the command whenever that has ended, as Supervisor would. */
    private function await(string $what, callable $condition): void
    {
        $this->project->await($what, function () use ($condition) {
            if ($this->way !== 'script' && !$this->command?->isRunning()) {
                $this->startCommand();
            }

            return $condition();
        });
    }

    private function startCommand(): void
    {
        if ($this->way === 'doctrine') { // in place of the hour of redeliver_timeout
            SqliteFactory::database()->executeStatement('UPDATE messenger_messages SET delivered_at = NULL');
        }

        $arguments = implode(' ', $this->queues) . " --sleep=0.02 $this->options";
        $this->command = $this->project->start("console messenger:consume $arguments");
    }

    private function count(): int
    {
        if ($this->way === 'doctrine') {
            $counts = SqliteFactory::database()
                ->fetchAllKeyValue('SELECT queue_name, COUNT(*) FROM messenger_messages GROUP BY 1');
        } else {
            $queues = array_column(json_decode(pogo_queue_status())->queues, null, 'queue');
            $counts = array_map(fn (object $queue) => $queue->pending + $queue->reserved + $queue->delayed, $queues);
        }

        return array_sum(array_map(fn (string $queue) => $counts[$queue] ?? 0, $this->queues));
    }

    private function collectFailed(): void
    {
        foreach (['failed', 'graveyard'] as $name) {
            foreach ([...$this->transport($name)->all()] as $envelope) {
                Ledger::note("left in $name " . Recorder::describe($envelope) . json_encode($envelope->getMessage()));
                $this->transport($name)->reject($envelope);
            }
        }
    }
}
