<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Erratic;
use App\Step;
use DomainException;
use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Queue\WorkerOptions;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\Cluster;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;

#[Group(Workers::ANY)]
final class TriesTest extends TestCase
{
    public function testEachTryKeepsItsError(): void
    {
        $this->serve(1);
        Queue::push(new Erratic());

        $this->assertThreeErrors();
    }

    public function testErrorsOutlastTheLeader(): void
    {
        $this->project = Workers::areRemote() ? Project::remote() : Project::installed()->onlyForJobs();
        Workers::areRemote() || $this->project->replace('pogod.toml', 'processes = 4', 'processes = 1');
        [$leader, $this->server] = Cluster::start($this->project);
        if (Workers::areRemote()) {
            Workers::setUrl($this->project, Workers::urlOf($this->server));
            $this->project->start(Workers::php() . ' artisan queue:work');
        }
        $this->server->connect();
        $this->project->boot();

        Queue::push(new Erratic());
        $this->completed();
        $leader->kill();
        $this->project->await('another leads', fn () => collect($this->server->members())
            ->where('leader')->where('address', '!==', $leader->env['POGOD_CLUSTER_LISTEN'])->isNotEmpty());

        $this->assertThreeErrors();
    }

    public function testTimeOutAndFatalErrorNameTheirLines(): void
    {
        $this->serve(1);
        Queue::push(new Step('job', 'hang swell release succeed', tries: 4, timeout: 1));

        [$late, $large, $released] = $this->completed()['history'];
        $this->assertStringStartsWith('timed out', $late['reason']);
        $this->assertStringContainsString('sleep(3600)', self::codeAt($late['own_line']));
        $this->assertStringStartsWith('Allowed memory size', $large['reason']);
        $this->assertStringContainsString("'swell' =>", self::codeAt($large['own_line']));
        $this->assertSame(['released', ''], [$released['outcome'], $released['reason']]);
    }

    public function testExceptionOfAListenerIsKeptToo(): void
    {
        $this->serve(0);
        Queue::push(new Step('job', tries: 2));
        Event::listen(JobProcessing::class, fn () => throw new DomainException('no tenant'));

        $this->thrownBy(fn () => app('queue.worker')->process('pogod', Queue::pop(), new WorkerOptions()));

        $reason = $this->jobs('ready')[0]['history'][0]['reason'];
        $this->assertStringStartsWith('DomainException: no tenant in ', $reason);
    }

    private function assertThreeErrors(): void
    {
        $job = $this->completed();
        $shown = $this->server->run("pogod queue show default {$job['id']}");
        $this->assertSame(['released', 'released', 'released', 'acked'], array_column($job['history'], 'outcome'));

        $errors = ['DomainException: <b>first</b>', 'LengthException: second ööö', 'RangeException: third'];
        foreach (['first', 'second', 'third'] as $i => $word) {
            ['attempt' => $number, 'reason' => $reason, 'own_line' => $line, 'worker' => $worker] = $job['history'][$i];
            $this->assertStringStartsWith($errors[$i], $reason);
            $this->assertStringContainsString($word, self::codeAt($line));
            $this->assertSame(Workers::areRemote(), str_starts_with($worker, 'remote/'));
            $this->assertMatchesRegularExpression("~^attempt $number: \\Q$errors[$i]\\E.*\n.*: \\Q$line\\E$~m", $shown);
        }
    }

    private function completed(): array
    {
        return $this->project->await('it has completed', fn () => $this->jobs('completed')[0] ?? null);
    }

    private static function codeAt(string $place): string
    {
        [$file, $line] = explode(':', $place);

        return file($file)[$line - 1];
    }
}
