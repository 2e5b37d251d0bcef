<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Support\PlainPhp;
use Symfony\Component\Process\InputStream;
use Symfony\Component\Process\Process;

/** What the transport has beyond Symfony's own. */
#[Group('jobs')]
final class TransportTest extends TestCase
{
    public function testStampsDescribeTheJobFromAnyPhp(): void
    {
        $this->serve(0);
        foreach (['pogod php', PlainPhp::command()] as $i => $php) {
            $seen = $this->project->evaluate('
                use Pogod\Symfony\Stamp\{GroupStamp, PriorityStamp, TagsStamp};
                $stamps = [new PriorityStamp(0), new GroupStamp("0"), new TagsStamp(["a"]), new TagsStamp(["b", "a"])];
                $sent = $bus->dispatch(new App\Task("t", data: "\0\\\\é\'"), $stamps);
                $id = $sent->last(Symfony\Component\Messenger\Stamp\TransportMessageIdStamp::class)->getId();
                [$async, $failed] = [$transports->get("async"), $transports->get("failed")];

                return [$async->find($id)->getMessage()->data, $async->getMessageCount(), count([...$async->all(1)]),
                    $failed->getMessageCount(), [...$failed->all()], $failed->find($id)];', php: $php);

            $this->assertSame(["\0\\é'", $i + 1, 1, 0, [], null], $seen);
            ['name' => $name, 'priority' => $priority, 'group' => $group, 'tags' => $tags] = $this->jobs('ready')[$i];
            $this->assertSame(['App\Task', 0, '0', ['a', 'b']], [$name, $priority, $group, $tags]);
        }
        $this->assertMatchesRegularExpression('/async +2/', $this->console('messenger:stats'));
    }

    public function testCommandReadsOnlyTheQueuesThatItIsGiven(): void
    {
        $this->serve(0);
        $this->project->evaluate('foreach (["failed", "async"] as $name) {
            $transports->get($name)->send(new Symfony\Component\Messenger\Envelope(new App\Task($name)));
        }');

        $said = $this->server->run('! console messenger:consume failed async --queues=async 2>&1');
        $this->assertStringContainsString('no queue "async"', $said);

        $this->console('messenger:consume failed async --queues=default --limit=1');
        $this->assertSame(['done async'], $this->project->ledger('done'));
    }

    public function testRetryIsTheSameJobAndKeepsItsPlace(): void
    {
        $this->serve(2, ["[queue]\n" => "[queue]\ngroup_concurrency = 1\nmax_attempts = 1\n"]);
        $this->project->evaluate('$order = [new Pogod\Symfony\Stamp\GroupStamp("order")];
            pogo_queue_pause("default");
            $bus->dispatch(new App\Task("a", ["throw", "crash", "throw", "ok"]), $order);
            $bus->dispatch(new App\Task("b"), $order);
            pogo_queue_resume("default");');

        $history = $this->awaitJobs(2, 'completed')[1]['history'];
        $this->assertSame(['released', 'crashed', 'released', 'acked'], array_column($history, 'outcome'));
        $this->assertStringStartsWith('RuntimeException: a went wrong in ', $history[0]['reason']);
        $this->assertSame(['done a', 'begin b', 'done b'], array_slice($this->project->ledger(), 4));
    }

    public function testFailedMessageComesBackOnceByEitherWay(): void
    {
        $this->serve();
        $this->project->evaluate('foreach (["a", "b", "c"] as $n) $bus->dispatch(new App\Task($n, ["throw"]));');
        $records = $this->awaitJobs(3, 'failed');
        $this->assertSame(['released', 'released', 'failed'], array_column($records[0]['history'], 'outcome'));

        pogo_queue_retry_failed('default', $records[0]['id']);
        $records = $this->awaitJobs(3, 'failed');
        $this->assertCount(3, $records[0]['history'], 'its retries begin again');
        $this->assertCount(3, $copies = $this->jobs('ready', 'failed'));

        $this->project->write('var/mended', '');
        $this->console("messenger:failed:retry --force {$copies[0]['id']}");
        $this->console("messenger:failed:remove --force {$copies[1]['id']}");
        $this->server->run('pogod queue retry default --all');

        $this->awaitJobs(1, 'completed');
        $this->assertSame([[], []], [$this->jobs('failed'), $this->jobs('ready', 'failed')]);
        $this->assertCount(2, $this->project->ledger('done'));
    }

    public function testFindsOnlyTheMessageWithThatIdWhileItWaits(): void
    {
        $this->serve(0);
        $this->sendTo('failed', 'Task("a")', 'Task("b")');
        ['id' => $failed] = $this->jobs('ready', 'failed')[0];
        $show = fn (string $id): string => $this->console("messenger:failed:show --transport=failed $id 2>&1 || true");
        $this->assertStringContainsString('App\Task', $show($failed));

        $job = json_decode(pogo_queue_reserve(['failed'], 5), true);
        pogo_queue_fail('failed', $job['id'], 'broken');
        $this->assertStringContainsString('was not found', $show($failed));

        $new = json_decode(pogo_queue_retry_failed('failed', $failed), true)['id'];
        $this->assertStringContainsString('App\Task', $show($new));
        foreach ([$failed, '..'] as $id) {
            $this->assertStringContainsString('was not found', $show($id));
        }
    }

    public function testFailedMessageThatIsRetriedBothWaysRunsOnce(): void
    {
        $this->serve();
        $this->project->evaluate('foreach (["a", "b", "c"] as $name) {
            $bus->dispatch(new App\Task($name, ["throw", "throw", "throw", "ok"]));
        }');
        $this->awaitJobs(3, 'failed'); // so the copy of "d" is the last
        $this->project->evaluate('$bus->dispatch(new App\Task("d", ["throw", "throw", "throw", "crash", "hang"]));');

        $records = $copies = [];
        foreach ($this->awaitJobs(4, 'failed') as $job) {
            $payload = json_decode($job['payload']);
            preg_match('/"name";s:1:"(.)"/', $payload->php, $name);
            [$records[$name[1]], $copies[$name[1]]] = [$job['id'], $payload->copy[1]];
        }
        $retryRecord = fn (string $name) => json_decode(pogo_queue_retry_failed('default', $records[$name]))->ok;

        // The record of "a" runs while the command, which has listed the copy, waits for an answer.
        $answer = new InputStream();
        $line = ['console', 'messenger:failed:retry', $copies['a']];
        $command = new Process($line, $this->project->dir, $this->server->env, $answer, 600);
        $command->start();
        $this->project->await('it asks', fn () => str_contains($command->getErrorOutput(), 'select an action'));
        $this->assertTrue($retryRecord('a'));
        $this->awaitJobs(1, 'completed');
        $answer->write("retry\n");
        $answer->close();
        $this->assertSame(0, $command->wait());

        // The records of the others wait in their queue while the copies are listed or taken.
        pogo_queue_pause('default');
        $this->assertSame([true, true, true], array_map($retryRecord, ['b', 'c', 'd']));
        $this->console("messenger:failed:retry --force {$copies['b']}");
        $this->server->run("console messenger:failed:retry --force {$copies['d']} || true");
        $this->project->start('console messenger:consume failed --limit=2', $this->server->env);
        $this->project->await('d runs after its crash', fn () => count($this->project->ledger('begin d')) === 5);
        pogo_queue_resume('default');
        $this->awaitJobs(4, 'completed');

        $this->project->write('var/mended', '');
        $this->awaitJobs(2, 'completed', 'failed');
        $this->assertEqualsCanonicalizing(['done a', 'done b', 'done c', 'done d'], $this->project->ledger('done'));
        $this->assertSame([[], []], [$this->jobs('failed'), $this->jobs('ready', 'failed')]);
    }

    public function testWrappedFailureTransportKeepsOneFailedJob(): void
    {
        $this->project = Project::installed();
        $wrapped = "{dsn: 'trace(pogod://failed)', retry_strategy: {max_retries: 0}}";
        $this->project->replace('config/packages/messenger.yaml', "'pogod://failed'", $wrapped);
        $this->project->run('rm -r var/cache');
        $this->serve();
        $left = fn () => [$this->jobs('failed'), $this->jobs('ready', 'failed'), $this->jobs('failed', 'failed')];

        $this->project->evaluate('$bus->dispatch(new App\Task("a", ["throw"]));');
        $this->awaitJobs(1, 'failed');

        $this->server->run('echo delete | console messenger:failed:retry');
        $this->assertSame([[], [], []], $left());

        // A message that fails in the failure transport is sent nowhere else, so it must stay a failed job.
        $this->project->evaluate('$bus->dispatch(new App\Task("b", ["throw"]));');
        $this->awaitJobs(1, 'failed');
        $this->console('messenger:consume failed --limit=1');
        $this->assertSame([0, 0, 1], array_map(count(...), $left()));
    }

    #[Group('local-only')]
    public function testNoFailedJobStaysBesideACopyThatItCannotName(): void
    {
        $this->project = Project::installed();
        $this->project->write('config/packages/z.yaml', 'framework: {messenger: {transports: {
            async: {retry_strategy: {max_retries: 0}},
            other: "in-memory://", hasty: {failure_transport: other, retry_strategy: {max_retries: 0}}}}}');
        $this->project->run('rm -r var/cache');
        // The failed job would outgrow this limit if it named its copy.
        $this->serve(1, ['[[worker]]' => "[queue.default]\nmax_payload_bytes = 999\n[[worker]]"]);
        $this->project->evaluate('$bus->dispatch(new App\Task("a", ["throw"]));
            $transports->get("hasty")->send(new Symfony\Component\Messenger\Envelope(new App\Task("b", ["throw"])));');

        foreach (['default', 'hasty'] as $queue) {
            $this->project->await('it is removed', fn () => json_decode(pogo_queue_status($queue))->queues[0]->purged);
        }
        $this->assertCount(1, $this->jobs('ready', 'failed'));
    }

    public function testWhatFitsNowhereStaysAFailedJob(): void
    {
        $this->serve(1, [
            '[[worker]]' => "[queue.failed]\nmax_payload_bytes = 9\n[queue.hasty]\nmax_payload_bytes = 999\n[[worker]]",
        ]);
        pogo_queue_push('default', 'no envelope');
        $this->project->evaluate('$bus->dispatch(new App\Task("a", ["throw"]));
            $transports->get("hasty")->send(new Symfony\Component\Messenger\Envelope(new App\Task("b", ["throw"])));');

        [$refused, $unread] = $this->awaitJobs(2, 'failed');
        $this->assertStringStartsWith('Not in the failure transport', $refused['reason']);
        $this->assertStringContainsString('MessageDecodingFailedException', $unread['reason']);
        $this->assertStringStartsWith('Not retried', $this->awaitJobs(1, 'failed', 'hasty')[0]['reason']);
    }

    public function testTwoCommandsAtOnceRetryAFailedMessageOnce(): void
    {
        $this->serve();
        $this->sendTo('async', 'Task("a", ["throw", "throw", "throw", "hang", "ok"])');
        $this->awaitJobs(1, 'failed');
        $retry = "messenger:failed:retry --force {$this->jobs('ready', 'failed')[0]['id']}";

        $first = $this->project->start("console $retry", $this->server->env);
        $this->project->await('the first runs it', fn () => count($this->project->ledger('begin a')) === 4);
        $this->console($retry);
        $this->assertCount(1, $this->jobs('ready', 'failed'), 'it stays, in case the first crashes');
        $this->project->write('var/mended', '');

        $this->assertSame([0, []], [$first->wait(), $this->jobs('ready', 'failed')]);
        $this->assertCount(4, $this->project->ledger('begin a'));
    }

    public function testAHandlerHasAnHourUnlessATimeIsSet(): void
    {
        $this->serve(0, ['visibility_timeout = "10m"' => '']);
        $this->sendTo('async', 'Task("an hour")');
        $this->sendTo('hasty', 'Task("that of the DSN")');

        $toml = str_replace("[queue.default]\n", '', $this->project->read('pogod.toml')); // remote workers add it
        $line = 'visibility_timeout = "90s"';
        foreach (["$toml\n[queue.default]\n$line\n", str_replace('[queue]', "[queue]\n$line", $toml)] as $changed) {
            $this->project->write('pogod.toml', $changed);
            $this->server->run('pogod config reload');
            $this->sendTo('async', 'Task("that of the queue")');
        }

        $jobs = [...$this->jobs('ready'), ...$this->jobs('ready', 'hasty')];
        $this->assertSame([3600, null, null, 1], array_map(fn (array $job) => $job['timeout'] ?? null, $jobs));
    }

    public function testOptionsOfOtherTransportsAreIgnored(): void
    {
        $this->project = Project::installed();
        $seen = $this->project->evaluate('use Pogod\Symfony\Messenger\Dsn;
            use Symfony\Component\Messenger\Bridge\{Doctrine, Redis};
            $defaults = fn (string $class) => (new ReflectionClassConstant($class, "DEFAULT_OPTIONS"))->getValue();
            $stock = [
                $defaults(Doctrine\Transport\PostgreSqlConnection::class),
                $defaults(Redis\Transport\Connection::class),
                ["exchange" => ["name" => "orders"], "queues" => ["orders" => ["binding_keys" => ["a"]]], "vhost" => 1],
                ["tube_name" => "mail", "ttr" => 120, "timeout" => 4, "bury_on_reject" => true],
                ["wait_time" => 5, "visibility_timeout" => 60, "region" => "eu-west-3"],
            ];
            $queues = [];
            foreach ($stock as $options) {
                $queues[] = (new Dsn("pogod://a", $options))->queue;
                $queues[] = (new Dsn("pogod://a?" . http_build_query($options), []))->queue;
            }

            return [...$queues, (new Dsn("pogod://a", ["topic" => "t", "kafka_conf" => []]))->queue];');

        $this->assertSame(['default', 'default', 'messages', 'messages', ...array_fill(0, 7, 'a')], $seen);
    }

    public function testMistakesAreNamedAndPushNothing(): void
    {
        $this->serve(0);
        $said = $this->project->evaluate('use Pogod\Symfony\Messenger\Dsn;
            return array_map(function ($try) { try { return $try(); } catch (Exception $e) { return "$e"; } }, [
                fn () => new Dsn("pogod://a?retries=3", []),
                fn () => new Dsn("pogod://a", ["queueName" => "b"]),
                fn () => new Dsn("pogod://localhost:8082/mail", []),
                fn () => new Dsn("pogod://tenant-*", []),
                fn () => new Dsn("pogod://a", ["redeliver_timeout" => "1 month"]),
                fn () => new Dsn("pogod://a?max_unfinished=0", []),
                fn () => new Dsn("pogod://a?block_for=soon", []),
                fn () => $bus->dispatch(new App\Task("t"), [new Pogod\Symfony\Stamp\PriorityStamp(10)]),
                fn () => $bus->dispatch(new App\Task("t", data: str_repeat("x", 2 << 20))),
                fn () => (new Dsn("pogod://default?auto_setup=0", ["queue_name" => "high"]))->queue,
                fn () => (new Dsn("pogod://", ["use_notify" => true]))->queue,
                fn () => (int) (new Dsn("pogod://a?redeliver_timeout=1h+30m", []))->timeout,
                fn () => (new Dsn("pogod://a", ["block_for" => "500ms"]))->blockFor,
            ]);');

        $wanted = [
            'no option "retries"', 'no option "queueName"', 'pogod://QUEUE', 'not end in *', 'of seconds',
            'from 1 to', 'such as 5', 'priority must', 'is over',
        ];
        array_map($this->assertStringContainsString(...), $wanted, array_slice($said, 0, 9));
        $this->assertSame(['high', 'default', 5400, 0.5], array_slice($said, 9));
        $this->assertSame([], $this->jobs('ready'));
    }
}
