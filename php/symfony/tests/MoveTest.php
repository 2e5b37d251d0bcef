<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PDO;
use PHPUnit\Framework\Attributes\DataProviderExternal;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Databases;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\DatabaseServer;
use Symfony\Component\Process\Process;

/** MOVE_JOBS sets how many messages are moved under kills. */
final class MoveTest extends TestCase
{
    private const PRELUDE = <<<'PHP'
        use Symfony\Component\Messenger\{Envelope, Stamp\DelayStamp, Stamp\RedeliveryStamp};
        $send = fn ($to, $message, ...$stamps) => $transports->get($to)->send(new Envelope($message, $stamps));
        $take = fn ($from) => [...$transports->get($from)->get()][0] ?? null;
        PHP;

    private array $env;

    #[DataProviderExternal(DatabaseServer::class, 'kinds')]
    public function testMessagesKeepTheirOrderTimeAndRetries(string $kind): void
    {
        $this->serveBeside($kind, workers: 0);
        $due = time() + 86400;
        $this->evaluate(<<<'PHP'
            $send('old', new App\Traveller('running'));
            $take('old');
            $send('old', new App\Traveller("retried '\"é\0"), new RedeliveryStamp(2));
            $send('old', new App\Traveller('delayed'), new DelayStamp(86400_000));
            $send('old', new App\Task('large', data: str_repeat('x', 100_000)));
            $send('old', new App\Traveller('last'));
            $send('other', new App\Traveller('other'));
            PHP);

        $said = $this->move('old async || :');
        $this->assertMatchesRegularExpression('/default +3 +1 +1\s.*max_payload_bytes \(App.Task with 100/s', $said);
        $this->assertSame(['App\Traveller', 'App\Traveller'], array_column($this->jobs('ready'), 'name'));
        $this->assertContains(strtotime($this->jobs('delayed')[0]['due_at']) - $due, range(0, 20));

        $this->assertMatchesRegularExpression('/default +3 +0 +0\s/', $this->move('async old'));
        $this->assertSame([[], []], [$this->jobs('ready'), $this->jobs('delayed')]);
        $wanted = [['large', 0], ["retried '\"é\0", 2], ['last', 0], null, ['other', 0]];
        $this->assertSame($wanted, $this->evaluate(<<<'PHP'
            $tell = fn ($e) => $e ? [$e->getMessage()->name, RedeliveryStamp::getRetryCountFromEnvelope($e)] : null;
            return array_map(fn ($from) => $tell($take($from)), ['old', 'old', 'old', 'old', 'other']);
            PHP));
    }

    public function testTheMessagesOfAPausedClassGoOutAsReadyOnes(): void
    {
        $this->serveBeside('sqlite', workers: 0);
        pogo_queue_pause('default', name: 'App\Traveller');
        $this->evaluate('array_map(fn ($name) => $send("async", new App\Traveller($name)), ["a", "b"]);');

        $this->assertStringContainsString('Traveller". The pauses stay behind', $this->move('async old'));
        $this->assertSame([], $this->jobs('delayed'));
        $taken = $this->evaluate('return [$take("old")->getMessage()->name, $take("old")->getMessage()->name];');
        $this->assertSame(['a', 'b'], $taken);
    }

    public function testFailedMessagesGoOutAndIn(): void
    {
        $this->serveBeside('sqlite', workers: 1);
        $this->evaluate('$bus->dispatch(new App\Task("a", ["throw", "throw", "throw", "ok"]));');
        $this->awaitJobs(1, 'failed');
        $this->awaitJobs(1, 'ready', 'failed');

        $this->assertStringContainsString('1 of default stay: it has failed. Move the', $this->move('async old || :'));
        $this->move('failed old_failed');
        $this->assertSame([[], []], [$this->jobs('failed'), $this->jobs('ready', 'failed')]);

        $this->move('old_failed failed');
        $this->console('messenger:failed:retry --force --transport=failed ' . $this->jobs('ready', 'failed')[0]['id']);
        $this->assertSame(['done a'], $this->project->ledger('done'));

        $this->assertStringContainsString('no transport "olt"', $this->move('olt async || :'));
        $this->assertStringContainsString('and the other doctrine://', $this->move('sync async || :'));
    }

    public function testTheFailedMessagesOfTheFormerTransportAreNamed(): void
    {
        $this->serveBeside('sqlite', workers: 1);
        $check = 'pogod php bin/console pogod:check --from=old --skip=transactions,workers,probe';
        $this->leaveFailed('moved');

        $advice = '%Anote  backlog%wFailed messages stay in "old_failed": 1.%Apogod:move old_failed failed`%A'
            . 'messenger:failed:retry --transport=failed`%A';
        $this->assertStringMatchesFormat("%Aold has no jobs.$advice", $this->move('old async'));
        $this->assertStringMatchesFormat($advice, $this->project->run($check, $this->env));
        $this->assertStringNotContainsString('Failed messages', $this->move('old_failed failed'));
        $this->console('messenger:failed:retry --transport=failed --force');
        $this->assertSame(['moved'], $this->project->ledger('moved'));

        // The failure transport is still Doctrine's.
        $this->leaveFailed('kept');
        $this->reconfigure('messenger.yaml', 'failure_transport: failed', 'failure_transport: old_failed');
        $this->assertStringContainsString('retry --transport=old_failed` retries them', $this->move('old async'));
        $this->project->run('pogod php bin/console messenger:failed:retry --transport=old_failed --force', $this->env);
        $this->assertSame(['kept'], $this->project->ledger('kept'));

        // There is none.
        $this->leaveFailed('consumed');
        $this->reconfigure('messenger.yaml', 'failure_transport: old_failed', '');
        $this->assertStringContainsString('messenger:consume old_failed` retries all', $this->move('old async'));
        $this->project->run('pogod php bin/console messenger:consume old_failed --limit=1', $this->env);
        $this->assertSame(['consumed'], $this->project->ledger('consumed'));

        // No transport reads the rows.
        $this->leaveFailed('lost');
        $this->reconfigure('move.yaml', 'queue_name=failed', 'queue_name=unused');
        $advice = '%Ano transport reads them: 1.%A"failed_old", with the DSN of "old" and queue_name=failed.%A';
        $this->assertStringMatchesFormat($advice, $this->project->run($check, $this->env));
    }

    public function testTheMessageOfAFailedChildStays(): void
    {
        $this->serveBeside('sqlite', workers: 1);
        $this->evaluate('$send("failed", new App\Task("a", ["throw", "throw", "throw"]));');
        $parent = json_decode(pogo_queue_reserve(['failed'], 60));
        pogo_queue_push_children('failed', $parent->id, 'all', [['queue' => 'default', 'payload' => $parent->payload]]);
        pogo_queue_sleep('failed', $parent->id, 'aside', 3600);
        $this->awaitJobs(1, 'failed');
        $this->awaitJobs(1, 'ready', 'failed');

        $this->assertStringContainsString('1 of failed stay: it is a child', $this->move('failed old_failed || :'));
        $this->assertCount(1, $this->jobs('failed'));
    }

    /** SQLite keeps that transaction open, so its own connection still sees the receipt. */
    public function testACommitThatFailsLeavesTheMessagesInPogod(): void
    {
        $this->serveBeside('sqlite', workers: 0);
        $impatient = ['driverOptions' => [PDO::ATTR_TIMEOUT => 0]];
        $this->env['DATABASE_PLAIN'] = json_encode($impatient + json_decode($this->env['DATABASE_PLAIN'], true));
        $said = $this->evaluate(<<<'PHP'
            $send('async', new App\Traveller('a'));
            $ends = [$transports->get('async'), $transports->get('old')];
            $plan = new Pogod\Symfony\Move\TransportPlan((new Pogod\Client())->node(), ...$ends);
            $database = (fn () => $this->database)->call($plan->routes()[0]->store);
            $reader = new PDO('sqlite:' . $database->getParams()['path']);
            $pdo = $database->getNativeConnection();
            @$pdo->sqliteCreateFunction('read', fn () => $reader->exec('BEGIN; SELECT * FROM messenger_messages'));
            $pdo->exec('PRAGMA journal_mode = DELETE;'
                . 'CREATE TEMP TRIGGER reads AFTER UPDATE ON messenger_messages BEGIN SELECT read(); END');
            try {
                $mover = new Pogod\Move\Mover($plan, [], false);
                $mover->alone(fn () => $mover->pass(fn () => true));
            } catch (Exception $e) {
                return $e->getMessage();
            }
            PHP);

        $this->assertCount(1, $this->jobs('ready'));
        $this->assertStringContainsString('database is locked', $said);
        $this->assertMatchesRegularExpression('/default +1 +0 +0\s/', $this->move('async old'));
    }

    #[Group('jobs')]
    public function testThereAndBackWhileWorkersRun(): void
    {
        $count = (int) getenv('MOVE_JOBS') ?: 750;
        $this->serveBeside(getenv('MOVE_DATABASE') ?: 'mysql', workers: 1);

        foreach ([['old', 'async', 'enqueued'], ['async', 'old', 'deleted']] as [$from, $to, $counter]) {
            pogo_queue_pause('default');
            for ($first = 0; $first < $count; $first += 10_000) {
                $this->evaluate(<<<PHP
                    for (\$n = $first; \$n < min($count, $first + 10_000); \$n++) {
                        \$delay = \$n % 5 ? 0 : 2;
                        \$message = new App\Traveller("$from \$n", time() + \$delay);
                        \$send('$from', \$message, new DelayStamp(1000 * \$delay));
                    }
                    PHP);
            }
            pogo_queue_resume('default');
            $consumer ??= $this->start('messenger:consume old --sleep=0.1');

            $probes = $to === 'async' ? 1 : 0; // of the check before the move
            $progress = fn (): int => json_decode(pogo_queue_status('default'), true)['queues'][0][$counter];
            for ($kills = 0, $hasEnded = false; !$hasEnded; $kills++) {
                [$before, $mover] = [$progress(), $this->start("pogod:move $from $to")];
                while ($mover->isRunning() && $progress() <= $before + $probes) {
                    usleep(1000);
                }
                usleep($kills * 7919 % (20_000 + 3 * $count));
                usleep(max(0, $kills - intdiv($count, 50)) * 50_000); // on a busy machine, it would never get further
                $pid = $mover->getPid(); // null once it has ended
                $hasEnded = $pid === null;
                $hasEnded ? $this->assertSame(0, $mover->getExitCode()) : posix_kill($pid, SIGKILL);
                $this->project->await('it has ended', fn () => !$mover->isRunning());
            }

            while (($done = count($this->project->ledger($from))) < $count) {
                $this->project->await('the workers go on', fn () => count($this->project->ledger($from)) > $done);
            }
            $this->assertStringContainsString("$from has no jobs", $this->move("$from $to"));
            $wanted = array_map(fn (int $n): string => "$from $n", range(0, $count - 1));
            $this->assertEqualsCanonicalizing($wanted, $this->project->ledger($from));
            $this->assertGreaterThan(1, $kills);
        }
    }

    private function serveBeside(string $kind, int $workers): void
    {
        $this->project = Project::installed('outbox', 'move');
        $this->project->run('pogod php bin/console pogod:outbox --setup');
        $this->serve($workers);
        $this->env = ['DATABASE_PLAIN' => json_encode(Databases::create($kind))] + $this->server->env;
        $this->project->run('pogod php bin/console messenger:setup-transports old', $this->env);
    }

    private function leaveFailed(string $name): void
    {
        $stamp = 'new Symfony\Component\Messenger\Stamp\SentToFailureTransportStamp("async")';
        $this->evaluate("\$send('old_failed', new App\Traveller('$name'), $stamp);");
    }

    private function reconfigure(string $file, string $before, string $after): void
    {
        $this->project->replace("config/packages/$file", $before, $after);
        $this->project->run('rm -r var/cache && pogod php bin/console cache:warmup');
    }

    private function evaluate(string $code): mixed
    {
        return $this->project->evaluate(self::PRELUDE . $code, $this->env);
    }

    private function move(string $arguments): string
    {
        return $this->project->run("2>&1 pogod php bin/console pogod:move $arguments", $this->env);
    }

    private function start(string $command): Process
    {
        return $this->project->start("pogod php bin/console $command", $this->env);
    }
}
