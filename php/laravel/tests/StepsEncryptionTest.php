<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\SecretJourney;
use App\SecretWorkflow;
use App\Workflow;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Log;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Node;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Steps;
use Pogod\Laravel\Tests\Support\Databases;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;

#[Group(Workers::ANY)]
final class StepsEncryptionTest extends StepsTestCase
{
    public function testNoSecretOfAnEncryptedJobCanBeRead(): void
    {
        $this->serve(workers: 1);
        $handle = Pogod::dispatch(new SecretWorkflow(static function (Workflow $job): void {
            $seen = [$job->token, $job->step('plain-name', fn () => 'hush-step')];
            $seen[] = $job->tryStep('try', fn () => Journey::isFirst() ? throw_if(true, 'plain-error') : 'hush-try');
            $seen[] = $job->all('children', [new Workflow(static function (Workflow $child): void {
                $child->result([$child->token, $child->step('own', fn () => 'hush-child-step')]);
            }, token: 'hush-child')]);
            Log::warning('hush-log');
            $job->progress(1, 2, str_pad('hush-progress', 1024, '.'));
            foreach (['twin', 'key', 'id', 'dashboard'] as $name) {
                $seen[] = $job->waitFor($name);
            }
            $job->result($seen);
        }, key: 7, token: 'hush-payload'));

        $id = $this->awaitStop('twin')['id'];
        $this->assertSame(str_pad('hush-progress', 400, '.'), Pogod::job($handle)->progress->message);
        (new SecretWorkflow(key: 7))->signal('twin', 'hush-twin');
        Steps::signalKey(SecretWorkflow::class, 7, 'key', ['hush-key']);
        Steps::signalJob($id, 'id', 'hush-id');
        $this->awaitStop('dashboard');
        $answers = $this->answers();
        $this->server->run("pogod queue signal default $id dashboard '\"plain-signal\"'");

        $children = [['hush-child', 'hush-child-step']];
        $signals = ['hush-twin', ['hush-key'], 'hush-id', 'plain-signal'];
        $result = ['hush-payload', 'hush-step', 'hush-try', $children, ...$signals];
        $this->assertSame($result, Pogod::job($handle, wait: 30)->result);

        // One that crashes leaves a notice, and one in a transaction a row.
        dispatch(new SecretJourney(static fn () => posix_kill(getmypid(), 9), tries: 1, token: 'hush-notice'));
        Workers::areRemote() || $this->project->await('failed() is called', fn () => Ledger::of('failed'));
        Databases::migrate('sqlite');
        config([OutboxSettings::SETTING => 'sqlite']);
        $rows = DB::transaction(static function (): string {
            dispatch((new SecretJourney(token: 'hush-row'))->delay(3600));

            return json_encode(DB::table('pogod_outbox')->get());
        });

        $this->server->run('pogod backup copy');
        $places = [
            'answers' => $answers . $this->answers(),
            'backup' => $this->project->read('copy'),
            'files' => $this->project->run('find .pogod -type f -exec cat {} + | tr -cd "[:print:]"'),
            'rows' => $rows,
            'log' => $this->project->read('storage/logs/processes.log'),
        ];
        foreach ($places as $place => $bytes) {
            preg_match_all('/hush-[a-z-]+/', $bytes, $secrets);
            $this->assertSame([], array_unique($secrets[0]), "The $place can be read.");
        }
        foreach (['answers', 'backup', 'files'] as $place) {
            foreach (['plain-name', 'plain-error', 'plain-signal'] as $text) {
                $this->assertTrue(str_contains($places[$place], $text), "The $place lack $text.");
            }
        }
        $this->assertStringContainsString('SecretJourney', $rows);
        $this->assertStringContainsString('signal=dashboard', $places['log']);
    }

    public function testASignalByKeyToAChildThatInheritsEncryption(): void
    {
        $this->serve(workers: 0);
        dispatch(SecretWorkflow::of([new Workflow(static function (Workflow $child): void {
            Ledger::add('seen', $child->waitFor('twin') . $child->waitFor('key'));
        }, key: 7)]));
        $this->work(2);

        Steps::signalKey(Workflow::class, 7, 'key', 'hush-key');
        $this->assertStringNotContainsString('hush', $this->answers());
        (new Workflow(key: 7))->signal('twin', 'hush-twin');
        $this->work();

        $this->assertSame(['hush-twinhush-key'], Ledger::of('seen'));
        $this->assertStringNotContainsString('hush', $this->answers());
    }

    public function testWhatAnEncryptedJobPrintsIsNotStored(): void
    {
        $this->serve(workers: 1);

        // A stack trace shows this code, so the secret is a property.
        $job = new SecretJourney(static function (Journey $job): void {
            echo "$job->token-echo";
            ob_start();
            echo "$job->token-buffer";
            ob_end_flush();
            throw_if(true, 'plain-error');
        }, tries: 2, token: 'hush');
        dispatch($job->whenFailed(static fn (Journey $job) => print "$job->token-failed"));
        dispatch(new Journey(static fn (Journey $job) => [print 'plain-echo', $job->fail()]));
        $this->project->await('both have failed', fn () => count($this->jobs('failed')) === 2);

        $this->assertStringNotContainsString('hush', $this->answers());
        if (!Workers::areRemote()) {
            $failed = array_column($this->jobs('failed'), null, 'name');
            $this->assertStringContainsString('plain-error', $failed[SecretJourney::class]['history'][0]['output']);
            $this->assertSame('plain-echo', $failed[Journey::class]['output']);
            $this->assertStringNotContainsString('hush', $this->project->read('storage/logs/processes.log'));
        }
    }

    public function testAPlainResultOfAnEarlierReleaseIsRead(): void
    {
        $this->serve(workers: 0);
        $job = new SecretJourney(static function (Journey $job): void {
            Ledger::add('seen', $job->step('a', fn () => 'again'));
            $job->step('b', fn () => 'second');
            $job->fail();
        });
        $job->tries = 2;
        dispatch($job->whenFailed(static fn (Journey $job) => Ledger::add('seen', json_encode($job->finishedSteps()))));
        $earlier = Queue::pop();
        (fn () => $this->attempt->lease->keepStep('a', '"first"', []))->call($earlier);
        $earlier->release();

        $this->work();

        $this->assertSame(['first', '{"a":"first","b":"second"}'], Ledger::of('seen'));
    }

    public function testTheValuesOfAnotherJobStayPlain(): void
    {
        $this->serve(workers: 0);
        $id = Queue::push(new Journey(static function (Journey $job): void {
            $job->step('a', fn () => 'of the step');
            Ledger::add('seen', json_encode([$job->waitFor('id'), $job->waitFor('twin'), $job->waitFor('forged')]));
            $job->fail();
        }, key: 7));
        Steps::signalJob($id, 'id', 'by id');
        (new Journey(key: 7))->signal('twin', 'by twin');
        Steps::signalJob($id, 'forged', ['pogodEncrypted' => 'x']);

        $this->work();

        $this->assertSame(['["by id","by twin",{"pogodEncrypted":"x"}]'], Ledger::of('seen'));
        $stored = array_column(Node::gateway()->job('default', $id)->fields['steps'], 'result', 'name');
        $this->assertSame(['"of the step"', '"by id"', '"by twin"'], [$stored['a'], $stored['id'], $stored['twin']]);
    }

    /** What the node shows of each job. */
    private function answers(): string
    {
        $jobs = array_merge(...array_map($this->jobs(...), ['delayed', 'completed', 'failed']));
        $show = fn (array $job): string => $this->server->run("pogod queue show default $job[id] --json");

        return json_encode($jobs) . implode(array_map($show, $jobs));
    }
}
