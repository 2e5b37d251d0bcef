<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PHPUnit\Framework\Attributes\DataProvider;
use Pogod\Tests\Support\RemoteCoreTestCase;

/** all() and tryStep() in plain PHP. The node keeps no completed job, and its own worker works ahead. */
final class PlainChildrenTest extends RemoteCoreTestCase
{
    public static function workers(): array
    {
        return ['on the node' => [false], 'remote' => [true]];
    }

    #[DataProvider('workers')]
    public function testResultsComeByTheirKeys(bool $isRemote): void
    {
        $this->work($isRemote);
        $keys = [7, -1, '', '07', 'é /&?', str_repeat('k', 256)];
        $this->assertSame([[[], array_fill_keys($keys, ['n' => 1.0]), ['late', null], 2, 1, []]], $this->job(<<<'PHP'
            $none = $job->all('none', []);
            $keyed = $job->all('a name + /&?%é', function () {
                turn('generator');
                foreach ([7, -1, '', '07', 'é /&?', str_repeat('k', 256)] as $key) {
                    yield $key => child('return (object) ["n" => 1.0];');
                }
            });
            $list = turn('list') === 1 ? [child('return "late";', delay: 0.05), child()] : ['no child'];
            $listed = $job->all('list', new ArrayIterator($list), new DateInterval('PT1H'));
            note([$none, $keyed, $listed, turn('generator'), $job->attempts, $job->steps()->finished()]);
            PHP));
    }

    #[DataProvider('workers')]
    public function testACaughtExceptionStaysOnceTheJobHasGoneOn(bool $isRemote): void
    {
        $this->work($isRemote);
        $this->assertSame(['card', 'card', 'check', 'invoice', 'poll', 'poll'], $this->job(<<<'PHP'
            $fail = fn (string $name, int $times) => function () use ($name, $times): void {
                note($name);
                turn($name) <= $times && throw new DomainException($name);
            };
            foreach ([1, 2] as $call) {
                try {
                    $job->steps()->step('card', $fail('card', 2));
                } catch (DomainException) {
                }
            }
            try {
                $job->steps()->tryStep('check', $fail('check', 1), when: fn () => false);
            } catch (DomainException) {
                $job->steps()->step('invoice', fn () => note('invoice'));
            }
            try {
                $job->steps()->step('poll', $fail('poll', 1));
            } catch (DomainException) {
                $job->steps()->sleep('a sleep alone decides nothing', 0.01);
            }
            PHP));
    }

    public function testAThousandChildrenAndTheLimitsOfDepthAndResults(): void
    {
        $this->work(isRemote: false);
        $this->assertSame([range(1, 1000)], $this->job(<<<'PHP'
            note($job->all('all', array_map(fn ($n) => child("return $n;"), range(1, 1000))));
            PHP));
        $this->assertMatchesRegularExpression('/^10: .*at most 10 deep/', $this->job('note(nest($job, 0));')[0]);

        [$completed, $message] = $this->job(<<<'PHP'
            try {
                $job->all('all', array_fill(0, 65, child('return str_repeat("x", (64 << 10) - 2);')));
            } catch (ChildrenFailed $e) {
                note([count($e->results()), $e->getMessage()]);
            }
            PHP)[0];
        $this->assertSame(64, $completed);
        $this->assertStringContainsString('4 MiB', $message);
    }

    #[DataProvider('workers')]
    public function testARefusalPushesNoChild(bool $isRemote): void
    {
        $this->work($isRemote, "[queue.small]\nmax_messages = 1\nmax_payload_bytes = 9");
        $refusals = [
            'array_fill(0, 1001, $good)' => 'StepException 3 .*at most 1,000',
            'function () use ($good) { while (true) yield $good; }' => 'StepException 3 .*at most 1,000',
            'array_fill(0, 15, new Child("idle", str_repeat("x", 1 << 20)))' => 'StepException 3 ',
            'array_fill(0, 20, new Child("idle", str_repeat("x", 1 << 20)))' => 'StepException 3 ',
            '[$good, "text"]' => 'StepException 0 .*"1" must be a Pogod.Child',
            'fn () => null' => 'ValueError .*returns null',
            'fn () => $good' => 'ValueError .*returns Pogod.Child',
            'function () use ($good) { yield 1 => $good; yield "1" => $good; }' => 'ValueError .*two children',
            'fn () => yield 1.5 => $good' => 'ValueError .*a key must be',
            '[str_repeat("k", 257) => $good]' => 'ValueError .*a key must be',
            '[$good, child("\xff")]' => 'ValueError .*UTF-8',
            '[$good, child(nope: 1)]' => 'ValueError .*nope',
            '[$good, child(idempotency_key: "k")]' => 'ValueError .*idempotency_key',
            '[$good, child(unique_key: "k", on_duplicate: "replace")]' => 'ValueError .*without .*on_duplicate',
            '[$good, child(unique_key: "k"), child(unique_key: "k")]' => 'StepException 7 .*"2".*unique key',
            '[$good, child(unique_key: "parent")]' => 'StepException 7 .*"1".*unique key',
            '[$good, child(group: "g")]' => 'StepException 7 .*"1".*ordered group',
            '[$good, new Child("no/such", "")]' => 'StepException 6 ',
            '[$good, new Child("small", "0123456789")]' => 'StepException 3 ',
            '[$good, new Child("small", ""), new Child("small", "")]' => 'StepException 0 .*full',
            '[$good], INF' => 'ValueError .*ten years',
            'fn () => $job->all("inner", [$good])' => 'LogicException .*within the step',
        ];

        foreach ($refusals as $arguments => $pattern) {
            $said = $this->job(sprintf(<<<'PHP'
                $good = new Child('idle', '');
                try {
                    $job->all('all', %s);
                } catch (Throwable $e) {
                    note($e::class . " {$e->getCode()} {$e->getMessage()}");
                }
                PHP, $arguments), ['unique_key' => 'parent', 'group' => 'g']);
            $this->assertMatchesRegularExpression("/$pattern/", implode($said), $arguments);
        }
        $this->assertSame([[], []], [$this->jobs('idle'), $this->jobs('small')]);
    }

    #[DataProvider('workers')]
    public function testTheReplacingPushesOfAStepGiveOneSuccessor(bool $isRemote): void
    {
        $this->work($isRemote);

        $this->assertSame(['holder', 'holder', 'last'], $this->job(<<<'PHP'
            $job->step('push', function (): void {
                $options = ['unique_key' => 'k', 'on_duplicate' => 'replace'];
                (new Client())->push('default', 'note("first");', $options);
                (new Client())->push('default', 'note("last");', $options);
            });
            note('holder');
            turn('holder') > 1 || throw new Exception('once more');
            PHP, ['unique_key' => 'k', 'max_attempts' => 2]));
    }

    public function testARetryWithAListThatHasChanged(): void
    {
        $this->work(isRemote: false);
        $code = <<<'PHP'
            note($job->all('all', fn () => match (turn('list')) {
                1 => [new Child('idle', ''), new Child('idle', '')],
                2 => [child('note("misplaced");')],
                3 => [1 => child('return "b";'), 2 => child('note("added");')],
            }, file_exists('list.turns') ? null : 0));
            PHP;

        $this->assertSame([], $this->job($code, ['max_attempts' => 1]));
        $this->assertSame([], $this->retry('2 of 2 have not completed in time'));
        $this->assertSame([[1 => 'b']], $this->retry('their list has changed'));
    }

    public function testLostAnswersRepeatNothing(): void
    {
        $this->work(isRemote: true);
        foreach (['drop', 'twin', 'late'] as $fault) {
            foreach (['GET-children', 'POST-children', 'POST-join', 'POST-ack', 'POST-steps', 'POST-sleep'] as $call) {
                $this->dir->write("$fault-$call", '');
            }

            $this->assertSame(['child', [[5], 2, 1]], $this->job(<<<'PHP'
                $results = $job->all('all', [child('note("child"); return 5;')]);
                $try = $job->tryStep('try', fn () => ($n = turn($job->job)) < 2 ? throw new Error() : $n, tries: 2);
                note([$results, $try, $job->attempts]);
                PHP), $fault);
            $this->assertSame([], glob("{$this->dir->dir}/$fault-*"));
        }
    }

    #[DataProvider('workers')]
    public function testTries(bool $isRemote): void
    {
        $this->work($isRemote);
        $this->assertSame([[1, ['a' => 1, 'b' => 1, str_repeat('é', 128) => 1]]], $this->job(<<<'PHP'
            foreach (['a', 'b', str_repeat('é', 128)] as $n => $name) {
                $job->tryStep($name, function () use ($n) {
                    (new Client())->push('idle', 'once');

                    return turn("step $n") < 3 ? throw new Exception(str_repeat("\xff", 600)) : 1;
                });
            }
            note([$job->attempts, $job->steps()->finished()]);
            PHP));
        $this->assertCount(3, $this->jobs('idle'));

        $this->assertSame([1, 1], $this->job(<<<'PHP'
            $job->tryStep('pay', function () use ($job) {
                note($job->attempts);
                ($n = turn('pay')) > 4 || throw new Exception("no $n");
            }, tries: 2);
            PHP));
        $this->assertSame([1, 1], $this->retry('step "pay" has used up its tries: Exception: no 2'));
        $this->assertSame([1], $this->retry('no 4'));

        // A time-out spends an attempt of the job, and no try.
        $this->assertSame([true], $this->job(<<<'PHP'
            $job->tryStep('slow', function () use ($job) {
                while ($job->attempts === 1) {
                    usleep(10_000);
                }
                $job->touch(60);
            }, tries: 1);
            note($job->attempts > 1);
            PHP, ['timeout' => 1]));
    }

    private function work(bool $isRemote, string $toml = ''): void
    {
        $code = "chdir('{$this->dir->dir}'); require '" . __DIR__ . "/client/family.php';";
        $this->dir->write('worker.php', "<?php $code");
        $toml .= "\n[queue.default]\nmax_completed = 0\nbackoff = []\ngroup_concurrency = 1\n";
        $worker = "[[worker]]\nscript = 'worker.php'\nqueues = ['default']\nprocesses = 1\nwork_ahead = true";

        $this->serve($isRemote ? $toml : $toml . $worker);
        if ($isRemote) {
            $this->start($code);
        }
    }

    /** Runs code as a job of client/family.php, and returns the notes of its whole family. */
    private function job(string $code, array $options = []): array
    {
        $this->dir->write('notes', '');
        pogo_queue_push_with('default', $code, $options);

        return $this->finish();
    }

    private function retry(string $reason): array
    {
        [$failed] = $this->jobs('default', 'failed');
        $this->assertStringContainsString($reason, $failed['reason']);
        $this->dir->write('notes', '');
        pogo_queue_retry_failed('default', $failed['id']);

        return $this->finish();
    }

    private function finish(): array
    {
        $this->dir->await('all jobs have ended', function (): bool {
            $queue = json_decode(pogo_queue_status('default'))->queues[0];

            return $queue->pending + $queue->delayed + $queue->reserved === 0;
        });

        return $this->notes();
    }
}
