<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\RemoteWorkers;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Children\Table;

/** all() and tryStep(). The application is in children/, and has Doctrine and an outbox. */
#[Group('jobs')]
final class ChildrenTest extends TestCase
{
    protected function setUp(): void
    {
        $this->project = Project::installed('outbox', 'children');
        $this->project->run('pogod php bin/console pogod:outbox --setup');
    }

    public function testTable(): void
    {
        // A process for each dispatch would take longer than the table.
        $body = stripslashes($this->project->evaluate('use Symfony\Component\Messenger;
            $envelope = new Messenger\Envelope(new App\Relative("NAME"));

            return (new Messenger\Transport\Serialization\PhpSerializer())->encode($envelope)["body"];'));
        $table = new Table($this->project, fn (string $name): string => pogo_queue_push_with(
            'default',
            addslashes(str_replace(serialize('NAME'), serialize($name), $body)),
            ['max_attempts' => 0],
        ));
        $this->serve(2);

        $table->judge($this->server);
    }

    public function testChildrenOfAnyBusGiveTheirResults(): void
    {
        $this->serve();
        $this->send(<<<'PHP'
            $got($steps->all('a', fn () => [
                'returned' => new Code('return 1;'),
                'retried' => new Code('$act("retried", ["throw", "ok"]);', before: '$result(2);'),
                'wrapped' => $to(new Code('$result(3);'), 'abroad'),
                'deferred' => $with(new Code('$result(4);'), new Stamp\DispatchAfterCurrentBusStamp()),
                'transaction' => $with(
                    new Code('$result($shop->db->isTransactionActive());'),
                    new Stamp\BusNameStamp('transactional.bus'),
                ),
                'keyed' => $with(new Code('$result(5);'), new \Pogod\Symfony\Stamp\UniqueKeyStamp('free')),
                'batched' => new Row('row'),
                'nested' => new Code('$result($steps->all("a", [new Code(\'$result(6);\')]));'),
            ]) + $steps->all('none', []));
            PHP, before: '$act("other handler", ["ok"]);');

        $this->awaitJobs(9, 'completed');
        $this->assertSame([[
            'returned' => null, 'retried' => 2, 'wrapped' => 3, 'deferred' => 4, 'transaction' => true, 'keyed' => 5,
            'batched' => null, 'nested' => [6],
        ]], $this->got());
        $this->assertCount(1, $this->project->ledger('done other handler'));
    }

    public function testRefusalLeavesNoChildAndNoLock(): void
    {
        $refusals = [
            '"text"' => 'must be a message',
            'new \stdClass()' => 'goes to no transport',
            '$to($task, "sync")' => 'goes to "sync"',
            '$to($task, "sqlite")' => 'goes to "sqlite"',
            '$to($task, "async", "abroad")' => 'goes to "async" and "abroad"',
            '$with($task, new Stamp\ReceivedStamp("async"))' => 'was received',
            '$with($task, new Stamp\SentStamp("async"))' => 'was sent already',
            '$with($task, new Stamp\BusNameStamp("bare.bus"))' => 'would handle it at once',
            '$with($task, new Stamp\BusNameStamp("unknown"))' => 'does not exist',
            '$with($task, new \Pogod\Symfony\Stamp\UniqueKeyStamp("parent"))' => 'unique key',
            '$with($task, new \Pogod\Symfony\Stamp\UniqueKeyStamp("k", "replace"))' => 'with onDuplicate',
        ] + (Project::hasSymfony7() ? [
            '$with($task, new Stamp\DeduplicateStamp("lock"))' => 'has a DeduplicateStamp',
            'new class ("") extends Code implements Message\DefaultStampsProviderInterface {
                public function getDefaultStamps(): array { return [new Stamp\DeduplicateStamp("lock")]; }
            }' => 'has a DeduplicateStamp',
        ] : []);
        $this->serve();
        $this->send('$task = new Task("child"); foreach ([' . implode(', ', array_keys($refusals)) . '] as $bad) {
            $got($shop->error(fn () => $steps->all("a", [$task, $bad]))[1]);
        }', 'new Pogod\Symfony\Stamp\UniqueKeyStamp("parent")');
        $this->send('$steps->all("a", [new Task("child")]);', 'new Stamp\BusNameStamp("transactional.bus")');

        $this->assertStringContainsString('doctrine_transaction could', $this->awaitJobs(1, 'failed')[0]['reason']);
        array_map($this->assertStringContainsString(...), $refusals, $this->got());
        $this->assertSame(2, json_decode(pogo_queue_status('default'))->queues[0]->enqueued);
        $this->assertSame([], $this->project->ledger('begin'));
        $this->assertTrue($this->project->evaluate('return $container->get("locks")->createLock("lock")->acquire();'));
    }

    /** One child is retried before its parent, one together with it, and one after it has completed. */
    #[TestWith(['async', 'default', 'failed'])]
    #[TestWith(['abroad', 'abroad', 'sqlite'])]
    public function testCopiesAreRetriedInAnyOrder(string $transport, string $queue, string $failures): void
    {
        $this->serve();
        $this->send("\$transport = '$transport';" . <<<'PHP'
            $child = fn ($n) => $to(new Code("\$act('$n', [$n ? 'throw' : 'ok']); \$result($n);"), $transport);
            $got($steps->all('a', array_map($child, range(0, 3))));
            PHP, "new Stamp\TransportNamesStamp('$transport')");
        $this->awaitJobs(4, 'failed', $queue);
        $copies = fn (): array => $this->project->evaluate("return array_map(
            fn (\$copy) => \$copy->last(Symfony\Component\Messenger\Stamp\TransportMessageIdStamp::class)->getId(),
            [...\$transports->get('$failures')->all()]);");
        $retry = fn (string $ids): string
            => $this->console("messenger:failed:retry -vv --force --transport=$failures $ids");
        [$first, $second, , $parent] = $copies();
        $payloads = array_column([...$this->jobs('failed', $queue), ...$this->jobs('ready', 'failed')], 'payload');
        preg_match_all('/Pogod[\w\\\\]+\\\\(\w+Stamp)/', implode($payloads), $stamps);
        $this->assertSame(['FailureCountStamp'], array_unique($stamps[1]), '0.5 must know the stored stamps');
        $this->project->write('var/mended', '');

        $said = $retry("$first");
        $this->awaitJobs(2, 'completed', $queue);
        pogo_queue_pause($queue);
        $said .= $retry("$parent $second");
        pogo_queue_resume($queue);
        $this->awaitJobs(5, 'completed', $queue);
        foreach ($copies() as $stale) {
            $said .= $retry("$stale");
        }

        $this->assertStringNotContainsString('Error thrown', $said);
        $this->assertSame([[0, 1, 2, 3]], $this->got());
        $this->assertEqualsCanonicalizing(['done 0', 'done 1', 'done 2', 'done 3'], $this->project->ledger('done'));
        $this->assertSame([[], []], [$copies(), $this->jobs('failed', $queue)]);
    }

    public function testCopyOfAHandledChildRetriesNothing(): void
    {
        $this->serve();
        $this->send(<<<'PHP'
            try {
                $steps->all('a', [new Code('$act("card", ["throw"]);')]);
            } catch (\Pogod\Steps\ChildrenFailed) {
                $act('invoice', ['ok']);
            }
            PHP);
        $this->awaitJobs(1, 'completed');
        [$child] = $this->awaitJobs(1, 'failed');

        $said = $this->console('messenger:failed:retry -vv --force --transport=failed');

        $this->assertStringContainsString("pogod queue retry default $child[id]", $said);
        $this->assertSame([$child['id']], array_column($this->jobs('failed'), 'id'));
    }

    #[Group('local-only')]
    public function testStampOfAJobWithoutAParentIsStoredAsBefore(): void
    {
        $stored = 'O:34:"Pogod\Symfony\Steps\FailedJobStamp":2:{s:5:"queue";s:1:"q";s:3:"job";s:3:"1-2";}';
        $seen = $this->project->evaluate("\$old = unserialize('$stored'); return [\$old->isChild, serialize(\$old)];");

        $this->assertSame([false, $stored], $seen);
    }

    #[Group('local-only')] // a remote worker loses its job only after half a minute
    public function testChildThatIsDoneTooLateIsNotCancelled(): void
    {
        $this->serve();
        $this->send('$got($steps->all("a", [$to(new Code(\'$act("slow", ["hang"]); $result(1);\'), "hasty")]));');
        $this->awaitJobs(1, 'ready', 'hasty');
        $this->project->start('console messenger:consume hasty', RemoteWorkers::withoutPcntl());
        $this->project->await('it has timed out', fn (): ?array => $this->jobs('ready', 'hasty')[0]['history'] ?? null);
        $this->project->write('var/mended', '');

        $this->assertSame([[1]], $this->project->await('the parent goes on', $this->got(...)));
    }

    public function testStepHasItsOwnTriesAndMessengerAddsNone(): void
    {
        $this->serve(0);
        $this->send('$steps->tryStep("a", function () use ($shop, $act) {
            $shop->send("once", new Stamp\DispatchAfterCurrentBusStamp());
            $act("third", ["throw", "throw", "ok"]);
        }, backoff: 0.01);
        $steps->tryStep("b", fn () => $act("never", ["throw"]), tries: 2);');
        $this->send('$steps->tryStep("c", fn () => throw new Exception\UnrecoverableMessageHandlingException());');
        $this->send('$steps->all("d", [$to(new Task("parked"), "hasty")], timeout: 0);');
        $this->send('$steps->tryStep("e", fn () => $act("other", ["throw"]), tries: 9, when: fn () => false);');

        $said = $this->console('messenger:consume async --failure-limit=5 --time-limit=60 --sleep=0.02 -v');

        preg_match_all('/A try of the step "(.)" has failed/', $said, $logged);
        $this->assertSame(['a', 'a', 'b', 'b'], $logged[1]);
        $this->assertSame(1, substr_count($said, 'Sending for retry'));
        $this->assertCount(4, $this->jobs('failed'));
        $this->assertCount(1, $this->jobs('ready', 'held'));
        $runs = array_count_values($this->project->ledger('begin'));
        $this->assertEquals(['begin third' => 3, 'begin never' => 2, 'begin other' => 2], $runs);
    }

    public function testAParentLearnsOfItsChildrenWhatItWouldInAFake(): void
    {
        $this->serve();
        $this->send(<<<'PHP'
            $wrapped = 'throw new \DomainException("no paper", previous: new \LogicException("db"));';
            try {
                $steps->all('a', [
                    new Code($wrapped),
                    new Code('$steps->tryStep("b", fn () => throw new \Error("jam"), tries: 1);'),
                    new Code('$result(["pogodState" => ["stopped", null]]);'),
                ]);
            } catch (\Pogod\Steps\ChildrenFailed $e) {
                $got(array_map(fn ($child) => $child->error ?? $child->result, $e->outcomes));
            }
            PHP);

        $this->assertSame([[
            'DomainException: no paper',
            'Pogod\Steps\StepFailed: step "b" has used up its tries: Error: jam',
            ['pogodState' => ['stopped', null]],
        ]], $this->project->await('the parent goes on', $this->got(...)));
    }

    public function testASynchronousMessageInAJobHasStepsOnlyWithinAStep(): void
    {
        $this->serve();
        $this->send(<<<'PHP'
            $sync = fn (string $code) => $shop->bus->dispatch($to(new Code($code), 'sync')) && true;
            try {
                $sync('$steps->step("bare", fn () => $got("bare"));');
            } catch (\Exception $e) {
                $got($e->getPrevious()->getMessage());
            }
            $steps->tryStep('outer', fn () => $sync('
                $steps->step("warn", fn () => $got("warned"));
                $steps->sleep("grace", 60);
                $got("deleted");'));
            PHP);

        $this->assertStringContainsString('sleep "grace" cannot be kept', $this->awaitJobs(1, 'failed')[0]['reason']);
        $this->assertStringStartsWith('step "bare" cannot be kept', $this->got()[0]);
        $this->assertSame(['warned'], array_slice($this->got(), 1));
    }

    #[TestWith(['prod', []])]
    #[TestWith(['dev', ['sync']])]
    #[TestWith(['test', ['sync', 'unrouted', 'command']])]
    public function testOnlyTestsAndDevelopmentSkipASleep(string $environment, array $skipping): void
    {
        $this->serve(0);
        $passes = $this->project->evaluate(<<<'PHP'
            $sleep = new App\Code('$steps->sleep("none", 0); $steps->sleep("grace", 60);');
            $to = fn (array $names) => [new Symfony\Component\Messenger\Stamp\TransportNamesStamp($names)];

            return array_map(function (Closure $run) {
                try {
                    $run();
                } catch (Exception $e) {
                    return str_contains($e->getMessage(), '"grace" cannot be kept') ? false : throw $e;
                }

                return true;
            }, [
                'sync' => fn () => $bus->dispatch($sleep, $to(['sync'])),
                'unrouted' => fn () => $bus->dispatch($sleep, $to([])),
                'command' => fn () => $container->get(Pogod\Symfony\Steps::class)->waitFor('grace', 60),
            ]);
            PHP, ['APP_ENV' => $environment]);

        $this->assertSame($skipping, array_keys(array_filter($passes)));
    }

    #[TestWith(['$steps->sleep("settle", 0);'])]
    #[TestWith(['throw new \Exception("away");'])]
    #[TestWith(['$later = $to(new Code(\'$got(1);\'), "sync");
        $shop->bus->dispatch($later, [new Stamp\DispatchAfterCurrentBusStamp()]);'])]
    public function testAJobThatLosesTheChangeOfAStepGetsNoRetry(string $end): void
    {
        $this->serve();
        $this->project->evaluate('$container->get("shop")->migrate();');
        $this->send('$got("began");
            $steps->step("charge", fn () => $shop->entities->persist(new Entity\Purchase("paid")));' . $end);

        $this->assertStringContainsString('"charge" has not flushed', $this->awaitJobs(1, 'failed')[0]['reason']);
        $this->assertSame(['began'], $this->got());
    }

    public function testRecipientsGiveWayToTheOwnTagsOfAStep(): void
    {
        $this->serve();
        $this->send(<<<'PHP'
            $mail = (new \Symfony\Component\Mime\Email())->from('shop@example.org')->text('Hi')
                ->to(...array_map(fn ($n) => "$n@example.org", range(1, 15)));
            $message = new \Symfony\Component\Mailer\Messenger\SendEmailMessage($mail);
            $child = $to($message, 'hasty')->with(new \Pogod\Symfony\Stamp\TagsStamp(['own']));
            $steps->all('mails', array_fill(0, 300, $child));
            PHP);

        $tags = $this->awaitJobs(300, 'ready', 'hasty')[0]['tags'];
        $this->assertSame([13, 'own', 'to:1@example.org'], [count($tags), $tags[0], $tags[1]]);
    }

    #[Group('local-only')]
    public function testChildrenRunAtOnceWithoutANode(): void
    {
        $seen = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $steps = $shop->steps;
            $parent = new App\Code('$got($steps->all("a", [
                $with(new Code(\'$result(1);\'), new Stamp\DispatchAfterCurrentBusStamp()),
                $with(new Code(\'$result(2);\'), new Stamp\BusNameStamp("sending.bus")),
                $to(new Code(\'$result($steps->tryStep("a", fn () => 3));\'), "sqlite"),
                $to(new Code("return 4;")),
            ]));');
            $bus->dispatch($parent, [new Symfony\Component\Messenger\Stamp\TransportNamesStamp('sync')]);
            $seen = [$steps->fakeOnBus($bus, $parent)->result()];

            $fake = new Pogod\Steps\Fake();
            $tasks = [new App\Task('good'), new App\Task('bad', ['throw', 'ok'])];
            $seen[] = $shop->error(fn () => $steps->fake(fn () => $steps->all('a', $tasks), $fake))[1];
            $seen[] = $fake->retry()->isFinished();

            $plain = new Pogod\Symfony\Steps();
            $handle = fn () => (new Pogod\Symfony\Reports())->result($plain->all('a', $tasks));
            $fake = (new Pogod\Steps\Fake())->runChildrenWith(fn ($task) => $task->name);

            return [...$seen, $plain->fake($handle, $fake)->result(), $shop->error($handle)[1]];
            PHP);

        $this->assertSame([[1, 2, 3, null], [1, 2, 3, null]], $this->got());
        $this->assertSame([null, true, ['good', 'bad']], [$seen[0], $seen[2], $seen[3]]);
        $this->assertStringEndsWith('has failed: RuntimeException: bad went wrong', $seen[1]);
        $this->assertStringContainsString('runChildrenWith()', $seen[4]);
        $this->assertSame(['done good', 'done bad'], $this->project->ledger('done'));
    }

    private function send(string $code, string $stamps = '', string $before = ''): void
    {
        $message = 'new App\Code(...' . var_export([$code, $before], true) . ')';
        $this->project->evaluate("use Symfony\Component\Messenger\Stamp; \$bus->dispatch($message, [$stamps]);");
    }

    /** @return list<mixed> what the handlers have given to $got() */
    private function got(): array
    {
        $decode = fn (string $line): mixed => json_decode(substr($line, strlen('got ')), true);

        return array_map($decode, $this->project->ledger('got'));
    }
}
