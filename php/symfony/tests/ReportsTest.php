<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Client;
use Pogod\JobStatus;
use Pogod\Progress;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\RemoteWorkers;
use Pogod\Symfony\Tests\Support\TestCase;

/** Progress, results, handles, logs and the tags of mails. The application in reports/ has no steps. */
#[Group('jobs')]
final class ReportsTest extends TestCase
{
    private const PRELUDE = 'namespace App;
        use Pogod\JobStatus;
        use Pogod\Symfony\{Jobs, Reports, Steps, Stamp\HandleStamp, Stamp\TagsStamp};
        use Symfony\Component\{Mailer, Messenger\Stamp\TransportNamesStamp, Mime\Email, Notifier};
        $jobs = $container->get(Jobs::class);
        $send = fn ($handle, $message, $to = "async") =>
            $bus->dispatch($message, [new HandleStamp($handle), new TransportNamesStamp($to)]);
        $error = function ($try) { try { $try(); } catch (\Throwable $e) { return $e->getMessage(); } };';

    public function testHandleLeadsToProgressFailureAndResult(): void
    {
        $this->project = Project::installed('reports');
        $this->serve();
        $results = $this->evaluate(<<<'PHP'
            $send('failing', new Export('$reports->result(0);', '$act("failing", ["throw"]);'));
            $send('json', new Export('$act("json", ["throw"]); $reports->result("mended");'), 'hasty');
            $send('nested', new Export('$reports->result("outer"); $nest(\'$reports->result("inner");\');'));
            $send('thrown', new Export('if (App\Ledger::note("try") < 2) { $reports->result(1); throw new Error; }'));
            $send('batch', new \ArrayObject());

            $ask = fn ($handle) => [($job = $jobs->job($handle, wait: 60))->state, $job->result];
            $results = array_map($ask, ['failing', 'json', 'nested', 'thrown', 'batch']);
            $send('slow', new Export('$reports->progress(3, 10, "rows"); $act("slow", ["hang"]);'));

            return $results;
            PHP);
        $this->assertSame(
            [['failed', null], ['failed', null], ['completed', 'outer'], ['completed', null], ['completed', null]],
            $results,
        );
        $progress = $this->project->await('it has reported', fn (): ?Progress => $this->job('slow', 0)->progress);
        $this->assertEquals(new Progress(3, 10, 'rows'), $progress);

        $this->project->write('var/mended', '');
        $this->console('messenger:failed:retry --force --transport=failed ' . $this->jobs('ready', 'failed')[0]['id']);
        $this->console('messenger:failed:retry --force --transport=sqlite 1');
        $this->assertSame([0, 'mended'], [$this->job('failing')->result, $this->job('json')->result]);
    }

    public function testCopyRunsItselfIfItsFailedJobIsPurged(): void
    {
        $this->project = Project::installed('reports');
        $this->serve();
        $this->evaluate('$send("purged", new Export(\'$act("purged", ["throw"]); App\Ledger::note("ran");\'));');
        $this->project->run("pogod queue purge {$this->job('purged')->queue} --yes");

        $this->project->write('var/mended', '');
        $this->console('messenger:failed:retry --force --transport=failed');
        $this->assertCount(1, $this->project->ledger('ran'));
        $this->assertSame([], $this->jobs('ready', 'failed'));
    }

    public function testWithStepsAndTheirFakes(): void
    {
        $this->project = Project::installed('steps');
        $this->serve();
        $seen = $this->evaluate(<<<'PHP'
            $with = '$reports = new \Pogod\Symfony\Reports();';
            $script = new Script(
                before: $with . '$reports->result("early");',
                main: $with . '$steps->step("a", fn () => $reports->progress(1, 2)); $steps->sleep("rest", 0.01);',
            );
            $send('parent', $script);
            $send(null, new Script('$stamp = new \Pogod\Symfony\Stamp\HandleStamp("child");
                $steps->step("push", fn () => $bus->dispatch(new Task("child"), [$stamp]) && true);'));

            $job = $jobs->job('parent', 60);
            $fake = $container->get(Steps::class)->fakeOnBus($bus, $script)->skip();
            [$steps, $reports] = [new Steps(), new Reports()];

            return [
                'job' => [$job->progress->percent(), $job->result],
                'child' => $jobs->job('child', 60)->state,
                'bus' => [$fake->progress()->percent(), $fake->result()],
                'unit' => $steps->fake(fn () => $reports->result([7]))->result(),
                'page' => (new Jobs())->fake(['a' => new JobStatus('failed')])->job('a')->state,
                'other' => $jobs->fake()->job('parent', 60)->state,
                'errors' => [
                    $error(fn () => $reports->progress(-1)),
                    $error(fn () => $reports->result(NAN)),
                    $error(fn () => $steps->fake(fn () => $steps->step('a', fn () => $reports->result(1)))),
                    $error(fn () => new HandleStamp('a b')),
                    $error(fn () => $bus->dispatch($script, [new HandleStamp(), new TagsStamp(range('a', 'p'))])),
                ],
            ];
            PHP);

        $errors = implode("\n", array_pop($seen));
        $this->assertStringMatchesFormat("%sfinite%s\n%sJSON%s\n%sthe step%s\na handle%s\n%s16 tags%s", $errors);
        $this->assertSame([
            'job' => [50, 'early'],
            'child' => 'completed',
            'bus' => [50, 'early'],
            'unit' => [7],
            'page' => 'failed',
            'other' => 'unknown',
        ], $seen);
    }

    #[TestWith(['reports'])]
    #[TestWith(['reports', 'monolog'])]
    public function testOutputHasWhatItsHandlersHaveLogged(string ...$folders): void
    {
        $this->project = Project::installed(...$folders);
        $this->serve();
        $this->evaluate(<<<'PHP'
            $send('first', new Export('$log->debug("detail");
                $log->info("row {n}", ["n" => 7, "by" => new stdClass(), "all" => range(1, 900)]);
                $nest(\'$log->notice("nested");\');
                $log->error("once");'));
            $send('batch', new \ArrayObject());
            $send('masked', new Export('$log->info("calling", ["token" => "secret"]);'));
            $send('next', new Export('$log->warning("bad \xff", ["exception" => new Error("why")]);'));
            PHP);

        $this->assertStringMatchesFormat(
            "[%s] INFO: row 7 {\"by\":\"stdClass\",\"all\":[1,%s,47,\"…\"]}\n[%s] NOTICE: nested\n%s once%S",
            $this->outputOf('first'),
        );
        $this->assertSame('', $this->outputOf('batch'));
        $this->assertSame(!in_array('monolog', $folders), str_contains($this->outputOf('masked'), 'secret'));
        $this->assertStringMatchesFormat('[%s] WARNING: bad ? {"exception":"Error: why"}', $this->outputOf('next'));
    }

    public function testALinePassesTheFormatterOfTheApplication(): void
    {
        $this->project = Project::installed('reports', 'monolog');
        $calls = 'calls: [setFormatter: [!service {class: App\MaskingFormatter}], pushProcessor';
        $this->project->replace('config/packages/monolog.yaml', 'calls: [pushProcessor', $calls);
        $this->project->run('rm -rf var/cache');
        $this->serve();
        $this->evaluate('$send("paid", new Export(\'$log->info("paid", ["card" => "4111", "token" => "t"]);\'));');

        $this->assertStringMatchesFormat('[%s] app.INFO: paid {"card":"****"} []', $this->outputOf('paid'));
    }

    #[Group('local-only')]
    public function testLogsCanBeOffAndMailsHaveTags(): void
    {
        $this->project = Project::installed('reports');
        $this->project->write('.env.local', "JOB_LOG=\n");
        $this->serve();
        $this->evaluate(<<<'PHP'
            $send('quiet', new Export('$log->warning("secret");'));

            $mail = fn (...$to) => (new Email())->from('shop@example.org')->to(...$to)->text('Thanks');
            $long = str_repeat('x', 60) . '@' . str_repeat('long.', 20) . 'org';
            $container->get('post')->send($mail('Ada@example.org', $long)->bcc('bob@example.org')->attach("\xe2\xe3"));

            $notice = new Notifier\Notification\Notification('Hi', ['email']);
            $container->get('notices')->send($notice->content('Hi'), new Notifier\Recipient\Recipient('c@example.org'));

            $crowd = array_map(fn ($n) => "$n@example.org", range(1, 20));
            $send('crowd', new Mailer\Messenger\SendEmailMessage($mail(...$crowd)));
            PHP);

        $crowd = array_map(fn (int $n): string => "to:$n@example.org", range(1, 15));
        $this->assertEqualsCanonicalizing([
            ['handle:quiet'],
            ['to:ada@example.org', 'to:bob@example.org'],
            ['to:c@example.org'],
            ['handle:crowd', ...$crowd],
        ], array_column($this->awaitJobs(4, 'completed'), 'tags'));
        $this->assertSame([], array_filter(array_column($this->awaitJobs(2, 'ready', 'secret'), 'tags')));
        $this->assertSame('', $this->outputOf('quiet'));
    }

    /** Beside remote workers, the code has no extension either, and the role app. */
    private function evaluate(string $code): mixed
    {
        $php = RemoteWorkers::areUsed()
            ? "env POGOD_SOCKET=nobody.sock {$this->project->read('var/remote.env')} " . getenv('REMOTE_PHP')
            : 'pogod php';

        return $this->project->evaluate(self::PRELUDE . $code, php: $php);
    }

    private function job(string $handle, float $wait = 60): JobStatus
    {
        return (new Client(directory: $this->project->dir))->job($handle, $wait);
    }

    private function outputOf(string $handle): string
    {
        $job = json_decode($this->server->run("pogod queue show default {$this->job($handle)->id} --json"), true);

        return trim($job['output'] ?? '');
    }
}
