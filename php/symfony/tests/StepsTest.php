<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\RemoteWorkers;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Support\PlainPhp;

/** Steps, sleeps and signals. The application is in steps/. */
#[Group('jobs')]
final class StepsTest extends TestCase
{
    private const PRELUDE = 'namespace App;
        use Pogod\Symfony\Stamp\{DuplicateStamp, UniqueKeyStamp};
        use Symfony\Component\HttpFoundation\Request;
        use Symfony\Component\Messenger\Stamp\{DeduplicateStamp, TransportMessageIdStamp, TransportNamesStamp};
        $steps = $container->get(\Pogod\Symfony\Steps::class);
        $signals = $container->get(\Pogod\Symfony\Signals::class);
        $locks = $container->get("locks");
        $id = fn ($envelope) => $envelope->last(TransportMessageIdStamp::class)->getId();
        $send = fn ($message, ...$stamps) => $id($bus->dispatch($message, $stamps));
        $error = function ($try) { try { $try(); } catch (\Throwable $e) { return $e->getMessage(); } };';

    protected function setUp(): void
    {
        $this->project = Project::installed('steps');
    }

    public function testOrderOutlivesAReloadAKillAndARestore(): void
    {
        $this->serve(1, ['[[worker]]' => "[web]\nroot = 'public'\n[[worker]]\nwork_ahead = 'auto'"]);
        $this->evaluate('$send(new Fulfil(7, ["hang", "ok"]), new UniqueKeyStamp("order:7"));');
        $this->project->await('it has charged', fn () => $this->project->ledger('begin between'));

        $this->server->kill();
        $this->server->start()->connect();
        if (RemoteWorkers::areUsed()) { // its handler has outlived the node
            $this->project->write('var/mended', '');
        }
        $this->awaitStop('delivered');
        $this->awaitJobs(1, 'completed');

        $this->project->replace('src/FulfilHandler.php', "'before-review'", "'renamed'");
        $this->reloadWorker();
        $this->assertSame('Accepted', file_get_contents("http://{$this->server->host}:8080/delivered/7"));
        $job = $this->awaitStop('renamed');

        $this->server->run('pogod backup var/backup');
        $this->server->kill();
        $this->server->run('rm -r .pogod && pogod restore --paused=false var/backup');
        $this->server->start()->connect();
        $this->server->run("pogod queue run default $job");

        $this->awaitJobs(3, 'completed');
        $this->assertSame(['step charge 7', 'step receipt ch_1', 'step review post'], $this->project->ledger('step'));
        $this->assertLedger(['begin receipt ch_1', 'begin review post'], 'begin re');
        $this->assertSame(3, $this->countPushed());
        $this->assertSame([], $this->project->ledger('saw'));
    }

    /** cache:clear boots the container that a release has compiled. RELEASED_PACKAGES names its checkout. */
    public function testCacheOfAReleasedPackageIsCleared(): void
    {
        $release = getenv('RELEASED_PACKAGES') ?: $this->markTestSkipped('make test-packages-across runs this.');
        $this->project->run('rm -r var/cache && ln -sfn ' . escapeshellarg($release) . ' vendor/pogod/pogod');
        $this->serve(0);
        $this->evaluate('$send(new Script(\'$once("queued");\'));');

        // It keeps a container that is from the same second.
        $this->project->run('find var/cache -type f -exec touch -d "1 minute ago" {} +');
        $this->project->run('ln -sfn "$PACKAGE" vendor/pogod/pogod && pogod php bin/console cache:clear');
        $this->project->run('pogod php bin/console messenger:consume async --limit=1');

        $this->assertSame(['step queued'], $this->project->ledger('step'));
    }

    public function testSuspensionIsNoFailureWhateverTheHandlerMakesOfIt(): void
    {
        $this->serve(0);
        $jobs = $this->evaluate(<<<'PHP'
            return array_map(fn ($code) => $send(new Script($code)), [
                '$steps->waitFor("go"); $note("end 1");',
                'try { $steps->waitFor("go"); } catch (\Throwable) {} $once("2");',
                'try { $steps->waitFor("go"); } catch (\Throwable) { return; } $note("end 3");',
                'try { $steps->waitFor("go"); } catch (\Throwable) { throw new \Exception(); } $note("end 4");',
            ]);
            PHP);

        // Each goes back once, for its other handlers, and then waits.
        $said = $this->console('messenger:consume async --limit=8 --failure-limit=1 -vv');
        $this->assertDoesNotMatchRegularExpression('/warning|error|critical/i', $said);
        $this->assertCount(4, $this->jobs('delayed'));
        $this->assertSame(array_fill(0, 8, 'heard suspended'), $this->project->ledger());

        array_map(fn (string $job) => pogo_queue_signal('default', $job, 'go'), $jobs);
        $this->console('messenger:consume async --limit=4');
        $this->assertSame(['end 1', 'end 3', 'end 4'], $this->project->ledger('end'));
        $this->assertSame(['step 2'], $this->project->ledger('step'));
        $this->assertCount(4, $this->jobs('completed'));
    }

    public function testHandlersAndNestedMessagesShareAJob(): void
    {
        $this->serve();
        $this->evaluate(<<<'PHP'
            $send(new Script(
                before: '$note("ran before");',
                main: '$once("a"); $steps->sleep("1", 0); $steps->sleep("2", 0.01); $once("b");',
                after: '$act("after", ["throw", "ok"]);',
            ));
            $send(new Script(before: '$once("mine");', main: '$once("mine");'));

            // The signal comes when the attempt has read its steps already.
            $send(new Script('$once("c"); $signals->toKey("async", "self", "go", [1]);
                $note("ran with " . json_encode($steps->waitFor("go")));'), new UniqueKeyStamp('self'));

            $send(new Script('$inner = new Script(\'$once("d"); $steps->sleep("long", 0);\');
                $steps->step("d", fn () => $bus->dispatch($inner, [new Stamp\TransportNamesStamp("sync")]) && true);
                $steps->sleep("long", 0);'));

            $send(new Script('$steps->step("children", function () use ($bus, $act, $note) {
                    $sent = $bus->dispatch(new Task("child"));
                    $bus->dispatch(new Task("later"), [new Stamp\DispatchAfterCurrentBusStamp()]);
                    $note("id " . json_encode($sent->last(Stamp\TransportMessageIdStamp::class)));
                    $act("children", ["crash", "ok"]);
                });
                $act("parent", ["throw", "ok"]);'));
            PHP);

        $this->awaitJobs(6, 'completed');
        $this->assertStringContainsString('need different names', $this->awaitJobs(1, 'failed')[0]['reason']);
        $this->assertLedger(['step a', 'step b', 'step c', 'step d', 'step mine'], 'step');
        $this->assertLedger(['ran before', 'ran with [1]'], 'ran');
        $this->assertLedger(['done after', 'done child', 'done children', 'done later', 'done parent'], 'done');
        $this->assertLedger(['id null', 'id null'], 'id');
        $this->assertSame(7, $this->countPushed());
    }

    public function testFailedMessageKeepsItsSteps(): void
    {
        $this->serve(1, ['"hasty"' => '"abroad"']);
        $jobs = $this->evaluate(<<<'PHP'
            $fails = fn ($name) => new Script("\$once('$name'); \$act('$name', ['throw']);");

            return [
                'command' => $send($fails('command'), new UniqueKeyStamp('k')),
                'restart' => $send($fails('restart')),
                'remove' => $send($fails('remove')),
                'early' => $send(new Script('$act("early", ["throw"]); $note("step " . $steps->waitFor("go"));')),
                'crash' => $send(new Indirect('crash', after: ['crash'])),
                'unknown' => $send(new Indirect('unknown', before: ['throw'])),
                'abroad' => $send($fails('abroad'), new TransportNamesStamp('abroad')),
                'twice' => $send($fails('twice'), new TransportNamesStamp('abroad')),
            ];
            PHP);
        $this->awaitJobs(2, 'failed', 'abroad');
        $copies = [];
        foreach ($this->awaitJobs(6, 'failed') as $job) {
            $copies[array_search($job['id'], $jobs, true)] = json_decode($job['payload'])->copy[1];
        }
        $this->project->write('var/mended', '');

        // Nothing has shown that this one has steps. It is refused, but stays in the failure transport.
        $this->assertStringContainsString('has no failed job to go on with', $this->retry($copies['unknown']));
        $all = array_column([...$this->jobs('delayed', 'failed'), ...$this->jobs('ready', 'failed')], 'id');
        $this->assertSame(1, pogo_queue_delete('failed', (string) current(array_diff($all, $copies))));

        // While another message has its key, the job stays failed, and a copy stays too.
        $other = json_decode(pogo_queue_push_with('default', 'x', ['unique_key' => 'k', 'delay' => 999]))->id;
        $this->assertStringContainsString('unique key', $this->retry($copies['command']));
        pogo_queue_delete('default', $other);

        pogo_queue_signal('default', $jobs['early'], 'go', '"signalled"');
        pogo_queue_restart_failed('default', $jobs['restart']);
        $this->console("messenger:failed:remove --force $copies[remove]");
        $this->retry("$copies[early] $copies[crash]");
        $this->awaitJobs(3, 'completed');
        $this->console('messenger:consume failed --limit=1 --sleep=0.05');

        $this->awaitJobs(4, 'completed');

        // The second is retried both ways.
        pogo_queue_retry_failed('abroad', $jobs['twice']);
        $this->assertSame(1, substr_count($this->retry('--transport=sqlite 1 2'), 'Sending for retry'));
        $this->awaitJobs(2, 'completed', 'abroad');
        $this->assertLedger(array_map(fn (string $name) => "step $name", [
            'command', 'restart', 'restart', 'remove', 'signalled', 'crash', 'abroad', 'twice',
        ]), 'step');
        $this->assertSame([[], []], [$this->jobs('failed'), $this->jobs('ready', 'failed')]);
    }

    public function testWorkerOfTheFailureTransportGivesUp(): void
    {
        $this->serve();
        $this->evaluate('$send(new Indirect("a", after: ["throw"]));');

        // It has three retries, so it handles any other message four times.
        for ($round = 0; $round < 5; $round++) {
            $this->awaitJobs(1, 'failed');
            $said = $this->console('messenger:consume failed --limit=1 --sleep=0.05 -vv');
        }

        $this->assertStringContainsString('pogod queue retry default ' . $this->awaitJobs(1, 'failed')[0]['id'], $said);
        $this->assertSame([[], []], [$this->jobs('ready', 'failed'), $this->jobs('delayed', 'failed')]);
        $this->assertSame(['step a'], $this->project->ledger('step'));
        $this->assertCount(10, $this->project->ledger('begin after'));
    }

    public function testCrashAfterTheCopyMakesNoSecond(): void
    {
        $this->serve();
        $this->project->write('var/crash-after-copy', '');
        $this->evaluate('$send(new Indirect("a", after: ["throw"]));');

        $this->awaitJobs(1, 'failed');
        $this->assertCount(1, $this->jobs('ready', 'failed'));
    }

    public function testFailedAttemptNamesTheStepThatHasThrown(): void
    {
        $this->serve();
        $this->evaluate(<<<'PHP'
            $send(new Script('$steps->step("charge\ncard", fn () => throw new class extends \RuntimeException {});'));
            PHP);

        $history = $this->awaitJobs(1, 'failed')[0]['history'];
        $this->assertSame("charge\ncard", end($history)['failed_step'] ?? null);
    }

    public function testSkippedCopyStillGoesOnFromItsStep(): void
    {
        if (!Project::hasSymfony7()) {
            $this->markTestSkipped('Symfony 6.4 cannot skip.');
        }
        $this->serve();
        $this->evaluate('$send(new Indirect("a", after: ["throw", "throw", "ok"]));');
        $this->awaitJobs(1, 'failed');

        $this->server->run("echo skip | console messenger:failed:retry {$this->firstCopy()}");
        $this->retry($this->firstCopy());

        $this->awaitJobs(1, 'completed');
        $this->assertSame(['step a'], $this->project->ledger('step'));
    }

    public function testAttemptThatHasLostItsJobSettlesNothing(): void
    {
        $this->serve(0);
        $this->evaluate(<<<'PHP'
            $code = '$steps->step("slow", fn () => $act("slow", ["hang"])); $note("end");';
            $send(new Script($code), new TransportNamesStamp('hasty'));
            PHP);
        $command = $this->project->start('console messenger:consume hasty --limit=1', RemoteWorkers::withoutPcntl());
        $this->project->await('it has timed out', fn () => $this->jobs('ready', 'hasty')[0]['history'] ?? null);

        $this->project->write('var/mended', '');
        $this->assertSame(0, $command->wait());
        $this->assertSame([], [...$this->project->ledger('saw'), ...$this->project->ledger('end')]);
        $this->assertSame([0], array_column($this->jobs('ready', 'hasty'), 'step_count'));
    }

    #[Group('remote-only')]
    public function testCancelledJobIsLetGoAtItsNextStepOrWait(): void
    {
        $this->serve(0);
        $this->evaluate(<<<'PHP'
            $cancel = '$once("first"); $client = new \Pogod\Client();
                $client->delete("default", json_decode($client->list("default", "reserved"))->jobs[0]->id);';
            foreach (['$once("a");', '$steps->waitFor("go");', '$steps->sleep("rest", 999);'] as $next) {
                $send(new Script('', before: "$cancel $next \$note('end');"));
            }
            $send(new Task('last'));
            PHP);
        $this->project->start('console messenger:consume async');

        $this->awaitJobs(4, 'completed'); // the stopped ones are among them
        $this->assertSame([[], [], []], array_map($this->jobs(...), ['reserved', 'delayed', 'failed']));
        $this->assertSame([], $this->project->ledger('end'));
    }

    public function testSignalsSayWhatBecameOfThemFromAnyPhp(): void
    {
        $this->serve();
        foreach (['pogod php', PlainPhp::command()] as $i => $php) {
            $seen = $this->evaluate("\$key = new UniqueKeyStamp('$i');" . <<<'PHP'
                $job = $send(new Script('$steps->waitFor("late", 0); $note("got " . json_encode($steps->waitFor("a")));
                    $steps->waitFor("b");'), $key);
                $second = $bus->dispatch(new Task('second'), [$key]);

                $client = new \Pogod\Client(directory: '.');
                $waiting = fn () => json_decode($client->list('default', 'delayed'), true)['jobs'];
                while ((array_column($waiting(), 'awaits', 'id')[$job]['name'] ?? '') !== 'a') usleep(10_000);

                return [$id($second) === $job, $second->last(DuplicateStamp::class) !== null, ...array_column([
                    $signals->toKey('async', $key->key, 'a', ['é' => 1.0]),
                    $signals->toJob('async', $job, 'a'),
                    $signals->toJob('async', $job, 'late'),
                    $signals->toJob('async', $job, 'b'),
                    $signals->toKey('async', 'nobody', 'a'),
                    $signals->toJob('hasty', $job, 'a'),
                ], 'name'), $error(fn () => $signals->toJob('sync', $job, 'a')),
                    $error(fn () => $signals->toJob('x', $job, 'a'))];
                PHP, $php);

            $outcomes = ['Accepted', 'Duplicate', 'TooLate', 'Accepted', 'NoJob', 'NoJob'];
            $this->assertSame([true, true, ...$outcomes], array_slice($seen, 0, 8));
            $this->assertStringContainsString('"sync" is not on pogod', $seen[8]);
            $this->assertStringContainsString('no transport "x"', $seen[9]);
        }

        $this->awaitJobs(2, 'completed');
        $this->assertSame(['got {"\u00e9":1}'], array_unique($this->project->ledger('got')));
    }

    public function testStepThatCannotBeKeptDoesNotRun(): void
    {
        $this->serve();
        $said = $this->evaluate(<<<'PHP'
            $script = new Script('$once("a");');
            $send($script, new TransportNamesStamp('sqlite'));
            $container->get('database')->dispatch($script);
            $send(new \ArrayObject(), new TransportNamesStamp('async'));

            // This is how a worker passes on a message of the Scheduler.
            $now = new \DateTimeImmutable();
            $trigger = new \Symfony\Component\Scheduler\Trigger\PeriodicalTrigger(1);
            $context = new \Symfony\Component\Scheduler\Generator\MessageContext('default', 'id', $trigger, $now);

            return $error(fn () => $bus->dispatch($script, [
                new \Symfony\Component\Scheduler\Messenger\ScheduledStamp($context),
                new \Symfony\Component\Messenger\Stamp\ReceivedStamp('scheduler_default'),
                new \Symfony\Component\Messenger\Stamp\ConsumedByWorkerStamp(),
            ]));
            PHP);

        $this->assertStringContainsString('came from the Scheduler', $said);
        $this->assertStringContainsString('came from "sqlite"', $this->console('messenger:consume sqlite --limit=1'));
        $reasons = implode(array_column($this->awaitJobs(2, 'failed'), 'reason'));
        $this->assertStringContainsString('doctrine_transaction could roll it back', $reasons);
        $this->assertStringContainsString('a batch handler can have no steps', $reasons);
        $this->assertSame([], $this->project->ledger('step'));
    }

    public function testDeduplicationLastsThroughAWaitAndIsRefusedInAStep(): void
    {
        if (!Project::hasSymfony7()) {
            $this->markTestSkipped('Symfony 6.4 has no DeduplicateStamp.');
        }
        $this->serve();
        $isFree = fn (string $key) => $this->evaluate("return \$locks->createLock('$key')->acquire();");
        $job = $this->evaluate(<<<'PHP'
            $send(new Script('$steps->step("a", fn () =>
                $bus->dispatch(new Task("t"), [new Stamp\DeduplicateStamp("t")]));'));

            return $send(new Script('$steps->waitFor("go");'), new DeduplicateStamp('waits'));
            PHP);

        $this->assertStringContainsString('Use a UniqueKeyStamp', $this->awaitJobs(1, 'failed')[0]['reason']);
        $this->awaitStop('go');
        $this->assertSame([true, false], [$isFree('t'), $isFree('waits')]);

        pogo_queue_signal('default', $job, 'go');
        $this->awaitJobs(1, 'completed');
        $this->assertTrue($isFree('waits'));
    }

    public function testHandlersWithoutStepsAreMadeOnlyToBeCalled(): void
    {
        $this->project->close();
        $this->project = Project::installed();
        $this->project->write('src/Early.php', <<<'PHP'
            <?php namespace App;
            #[\Symfony\Component\Messenger\Attribute\AsMessageHandler(priority: 1)]
            class Early { public function __invoke(\ArrayObject $message): void { Ledger::note('early'); } }
            PHP);
        $this->project->write('src/Late.php', <<<'PHP'
            <?php namespace App;
            #[\Symfony\Component\Messenger\Attribute\AsMessageHandler]
            class Late {
                public function __construct() { Ledger::act('late', ['crash']); }
                public function __invoke(\ArrayObject $message): void {}
            }
            PHP);
        $this->project->run('rm -r var/cache');
        $this->serve();
        $this->project->evaluate('$bus->dispatch(new \ArrayObject(),
            [new \Symfony\Component\Messenger\Stamp\TransportNamesStamp("hasty")]);');

        $this->awaitJobs(1, 'failed', 'hasty');
        $this->assertSame(['early', 'begin late', 'early', 'begin late'], $this->project->ledger());
        $this->assertCount(1, $this->jobs('ready', 'failed'));

        // No service is given Steps, so the buses have nothing for them.
        $this->assertStringContainsString('only if their service is injected', $this->project->evaluate('
            try { $container->get(\Pogod\Symfony\Steps::class)->step("a", fn () => "it ran"); }
            catch (\LogicException $e) { return $e->getMessage(); }'));
        $this->assertSame('', $this->project->run('grep -rl "new .*JobMiddleware" var/cache || true'));
    }

    public function testTestsNeedNoNode(): void
    {
        $seen = $this->evaluate(<<<'PHP'
            $children = new \Symfony\Component\Messenger\MessageBus();
            $plain = new \Pogod\Symfony\Steps();
            $handler = new FulfilHandler($plain, $children);
            $handler->fulfil(new Fulfil(1));
            $handler->fulfil(new Fulfil(1));

            $fake = $plain->fake(fn () => $handler->fulfil(new Fulfil(2)));
            $seen = [$fake->awaits(), $fake->signal('delivered', 'bike')->awaits(), $fake->skip()->isFinished()];

            $bus->dispatch(new Script('$once("sync"); $steps->sleep("a", 9999);'), [new TransportNamesStamp('sync')]);
            $bus->dispatch(new Script('$once("direct"); $steps->sleep("a", 9999);'), [new TransportNamesStamp([])]);

            $script = new Script('$steps->waitFor("late", 9); $note("step by " . $steps->waitFor("delivered"));
                $steps->sleep("rest", 9);', before: '$note("step before");');
            $bus->dispatch($script, [new TransportNamesStamp('memory'), new UniqueKeyStamp('order:3')]);
            $fake = $steps->fakeOnBus($bus, $transports->get('memory')->getSent()[0])->skip('late');
            $visit = fn ($path) => $kernel->handle(Request::create($path))->getContent();

            return [...$seen, ...array_map($visit, ['/delivered/4', '/delivered/3', '/delivered/3']),
                $signals->toJob('async', '1', 'late')->name, $fake->skip('rest')->isFinished(), $visit('/delivered/3')];
            PHP, PlainPhp::command(), ['APP_ENV' => 'test']);

        $outcomes = ['NoJob', 'Accepted', 'Duplicate', 'TooLate', true, 'NoJob'];
        $this->assertSame(['delivered', 'before-review', true, ...$outcomes], $seen);
        $this->assertSame(array_map(fn (string $name) => "step $name", [
            'charge 1', 'receipt ch_1', 'charge 1', 'receipt ch_2', 'charge 2', 'receipt ch_1', 'review bike',
            'sync', 'direct', 'before', 'by post', 'by post',
        ]), $this->project->ledger('step'));
    }

    private function evaluate(string $code, string $php = 'pogod php', array $env = []): mixed
    {
        return $this->project->evaluate(self::PRELUDE . $code, $env, $php);
    }

    private function reloadWorker(): void
    {
        if (!RemoteWorkers::areUsed()) {
            $this->server->run('pogod php reload');

            return;
        }

        $this->console('messenger:stop-workers');
        $starts = fn () => substr_count($this->project->read('var/log/processes.log'), 'Consuming messages');
        $this->project->await('another has started', fn () => $starts() > 1);
    }

    private function firstCopy(): string
    {
        return $this->awaitJobs(1, 'ready', 'failed')[0]['id'];
    }

    private function retry(string $copies): string
    {
        return $this->console("messenger:failed:retry -vv --force $copies");
    }

    /** Returns the id of the job that sleeps or waits there. */
    private function awaitStop(string $name): string
    {
        $isThere = fn (array $job): bool => ($job['awaits']['name'] ?? null) === $name;
        $jobs = $this->project->await("a job is at $name", fn () => array_filter($this->jobs('delayed'), $isThere));

        return current($jobs)['id'];
    }

    private function countPushed(): int
    {
        return json_decode(pogo_queue_status('default'))->queues[0]->enqueued;
    }

    private function assertLedger(array $lines, string $prefix): void
    {
        $this->assertEqualsCanonicalizing($lines, $this->project->ledger($prefix));
    }
}
