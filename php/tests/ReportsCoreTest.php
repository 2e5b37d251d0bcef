<?php

declare(strict_types=1);

namespace Pogod\Tests;

use LogicException;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Client;
use Pogod\Handle;
use Pogod\Job;
use Pogod\JobStatus;
use Pogod\Progress;
use Pogod\Steps;
use Pogod\Steps\Fake;
use Pogod\Tests\Support\PlainPhp;
use Pogod\Tests\Support\RemoteCoreTestCase;
use Symfony\Component\Process\Process;
use ValueError;

/** Progress, results and handles in plain PHP. */
final class ReportsCoreTest extends RemoteCoreTestCase
{
    #[TestWith([false])]
    #[TestWith([true])]
    public function testPageFollowsAJobToItsResult(bool $isRemote): void
    {
        $this->work($isRemote, '
            if (!file_exists("$dir/mended")) {
                $job->step("load", fn () => throw new DomainException("no file"));
            }
            array_map($job->log(...), ["a", "b", "c"]);
            $job->progress(0, null, "Loading");
            $job->progress(0, 100000, "caf\xE9.csv");
            $job->log("<b>begun</b>");
            while (!file_exists("$dir/go")) {
                usleep(10000);
            }
            for ($i = 1; $i <= 99999; $i++) {
                $job->progress($i, 100000);
            }
            $job->result(["rows" => 1.0, "text" => str_repeat("\"", 500000)]);');
        $this->assertFalse($this->ask()->isKnown());

        $this->push();
        $failed = $this->ask(60);
        $this->assertStringContainsString('no file', $failed->error);
        $this->assertStringNotContainsString('no file', json_encode($failed));
        $attempt = $this->jobs('default', 'failed')[0]['history'][0];
        $this->assertSame('load', $attempt['failed_step']);
        $this->assertStringNotContainsString('has thrown', $attempt['output']);

        $this->dir->write('mended', '');
        pogo_queue_retry_failed('default', $failed->id);
        $this->dir->await('it has a progress', fn () => $this->ask()->progress?->message === 'caf?.csv');
        $this->assertTrue($this->ask(0.05)->isRunning());

        $began = time();
        $this->dir->write('drop-POST-ack', '');
        $this->dir->write('go', '');
        $done = $this->ask(60);
        $this->assertEquals(new Progress(99999, 100000), $done->progress);
        $this->assertSame(['rows' => 1.0, 'text' => str_repeat('"', 500000)], $done->result);
        $this->assertSame("a\nb\nc\n<b>begun</b>\n", $this->jobs('default', 'completed')[0]['output']);
        $this->assertLessThanOrEqual(6 * (time() - $began + 3), $this->seen('POST-report'));
        $this->assertSame(['completed'], $this->evaluate('$note($pogod->job("h", 1)->state);'));
    }

    #[TestWith([false])]
    #[TestWith([true])]
    public function testSleepKeepsTheLastReport(bool $isRemote): void
    {
        $this->work($isRemote, '$job->progress(1); $job->progress(2); $job->log("tired"); $job->sleep("nap", 600);');
        $this->push();

        [$job] = $this->dir->await('it sleeps', fn () => $this->jobs('default', 'delayed'));
        $this->assertSame([['done' => 2], "tired\n"], [$job['progress'], $job['output']]);
    }

    #[TestWith(['deny-POST-report', '', 'completed', 'file'])]
    #[TestWith(['refuse-403', '"result"', 'failed', null])]
    #[TestWith(['refuse-504', 'select', 'completed', 'file'])]
    #[TestWith(['refuse-406', 'select', 'completed', 'file'])]
    #[TestWith(['refuse-500', '"result"', 'failed', null])]
    #[TestWith(['refuse-413', '"result"', 'failed', null])]
    public function testProxyMakesNoJobRunAgain(string $file, string $text, string $state, ?string $result): void
    {
        $this->work(true, '$job->log("select 1"); $job->progress(1); $job->result("file");');
        $this->dir->write($file, $text);
        $this->push(attempts: 3);

        $status = $this->ask(90);
        $this->assertSame([$state, 1, $result], [$status->state, $status->attempts, $status->result]);
        $this->assertSame(1, $status->progress->done);
    }

    public function testBatchIsSettledWithMoreResultsThanFitAnEntry(): void
    {
        $this->serve();
        pogo_queue_push_many('q', array_fill(0, 20, 'job'));
        for ($acks = []; count($acks) < 20;) {
            $id = json_decode(pogo_queue_reserve(['q'], 20))->id;
            pogo_queue_report('q', $id, ['result' => json_encode(str_repeat('x', 1_000_000))]);
            $acks[] = ['queue' => 'q', 'id' => $id, 'ack' => true];
        }

        $this->assertTrue(json_decode(pogo_queue_settle_many($acks))->ok);
        $this->assertSame([], $this->jobs('q', 'reserved'));
    }

    public function testJobOfAUnitTestReportsWithoutTheExtension(): void
    {
        $code = 'require $argv[1]; $job = new Pogod\Job("1:1", "q", "", 1, "1");
            $job->progress(1, 2); $job->log("a"); $job->result(1); echo "done";';
        $php = Process::fromShellCommandline(PlainPhp::command() . ' -r "$CODE" "$JOB"');

        $php->mustRun(env: ['CODE' => $code, 'JOB' => __DIR__ . '/../src/Job.php']);
        $this->assertSame('done', $php->getOutput());
        $this->assertStringContainsString('result is not kept: this PHP has no pogo.so', $php->getErrorOutput());
    }

    public function testFakeKnowsProgressAndResult(): void
    {
        $fake = self::fake(function (Job $job) {
            $job->step('one', fn () => $job->progress(1, 3));
            $job->result(['ok']);
            $job->sleep('nap', 1);
        });
        $this->assertSame([33, null], [$fake->progress()->percent(), $fake->result()]);
        $this->assertSame([33, ['ok']], [$fake->skip()->progress()->percent(), $fake->result()]);

        $this->expectException(LogicException::class);
        self::fake(fn (Job $job) => $job->step('one', fn () => $job->result(1)));
    }

    public function testValuesBeyondTheirLimitsThrowWhereTheyAreSet(): void
    {
        $calls = [
            'from 0 on' => fn (Job $job) => $job->progress(-1),
            'finite' => fn (Job $job) => $job->progress(1, NAN),
            '1025 bytes' => fn (Job $job) => $job->progress(1, 2, str_repeat('x', 1025)),
            '1 MiB' => fn (Job $job) => $job->result(str_repeat('x', 1 << 20)),
            'fit for JSON' => fn (Job $job) => $job->result("\xFF"),
            'a handle has' => fn () => new Handle('a b'),
        ];
        foreach ($calls as $words => $call) {
            try {
                self::fake($call);
                $this->fail($words);
            } catch (ValueError $e) {
                $this->assertStringContainsString($words, $e->getMessage());
            }
        }
    }

    private static function fake(callable $handler): Fake
    {
        return (new Fake())->run(fn (Steps $steps) => $handler((new Job('1', 'q', '', 1, '1'))->withSteps($steps)));
    }

    private function work(bool $isRemote, string $handler): void
    {
        $code = "Pogod\Worker::run(function (\$job) { \$dir = '{$this->dir->dir}'; $handler });";
        $this->dir->write('worker.php', "<?php require '" . dirname(__DIR__) . "/src/autoload.php'; $code");
        $this->serve($isRemote ? '' : "[[worker]]\nscript = 'worker.php'\nqueues = ['default']\nprocesses = 1");
        $isRemote && $this->start($code);
    }

    private function push(int $attempts = 1): void
    {
        pogo_queue_push_with('default', '', ['tags' => [(new Handle('h'))->tag()], 'max_attempts' => $attempts]);
    }

    private function ask(float $wait = 0): JobStatus
    {
        return (new Client(directory: $this->dir->dir))->job('h', $wait);
    }
}
