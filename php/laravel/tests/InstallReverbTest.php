<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;

/** After pogod:install --reverb, the hub accepts what Reverb has accepted. */
final class InstallReverbTest extends TestCase
{
    private const APP = ['app_id' => 'shop', 'key' => 'k', 'secret' => 'hush'];

    protected function setUp(): void
    {
        $this->project = Project::withPackage();
        $this->project->write('.env', "QUEUE_CONNECTION=sync\nBROADCAST_CONNECTION=reverb\n");
    }

    public function testWritesTheHighestValuesWhereReverbHasNoLimit(): void
    {
        $this->configureReverb([self::APP + ['max_message_size' => 0]]);

        $said = $this->install('--reverb');

        $this->assertMatchesRegularExpression('/highest\s+values.*max_visitor_bytes.*highest\s+max_members/s', $said);
        $this->assertStringContainsString('BROADCAST_CONNECTION=pogod', $this->project->read('.env'));

        // The node itself says that each value is the highest.
        $toml = $this->project->read('pogod.toml');
        $keys = 'max_(?:members|client_events|http_event_bytes|visitor_\w+)';
        $this->assertSame(6, preg_match_all("/($keys) = (\d+)$/m", $toml, $lines, PREG_SET_ORDER));
        foreach ($lines as [$line, $key, $value]) {
            $this->project->write('pogod.toml', str_replace($line, "$key = " . ($value + 1), $toml));
            $this->assertStringContainsString($key, $this->project->run('! pogod config check 2>&1'));
        }
    }

    public function testWritesTheLimitsThatReverbHas(): void
    {
        $this->configureReverb([
            self::APP + ['activity_timeout' => '45', 'rate_limiting' => ['enabled' => true, 'max_attempts' => '60']],
            ['app_id' => 'mute', 'key' => 'm', 'secret' => 's', 'accept_client_events_from' => 'none'],
        ], ['max_request_size' => '500000', 'path' => '/ws']);

        $said = $this->install('--reverb');

        $toml = $this->project->read('pogod.toml');
        $this->assertStringContainsString(
            "[websocket]\nping = \"45s\"\nmax_event_bytes = 500000\nmax_http_event_bytes = 500000\n",
            $toml,
        );
        $this->assertMatchesRegularExpression('/"shop".*max_client_events = 60\n.*"mute".*_events = 0\n/s', $toml);
        $this->assertMatchesRegularExpression('/REVERB_SERVER_PATH.*rate_limiting/s', $said);
        $this->project->run('pogod config check');
    }

    public function testLeavesWhatAPersonHasWritten(): void
    {
        $this->configureReverb([self::APP]);
        $this->project->replace('.env', 'QUEUE_CONNECTION=sync', 'QUEUE_CONNECTION=pogod');
        $this->project->write('pogod.toml', "[websocket]\nmax_visitor_connections = 5\n");

        $said = $this->install('--reverb');

        $toml = $this->project->read('pogod.toml');
        $this->assertSame(1, substr_count($toml, 'max_visitor_connections'));
        $this->assertStringContainsString('max_visitor_subscriptions', $toml);
        $this->assertMatchesRegularExpression('/stay\s+as\s+they\s+are.*max_visitor_connections/s', $said);
        $this->install('--reverb');
        $this->assertSame($toml, $this->project->read('pogod.toml'));

        $this->project->write('pogod.toml', "websocket.ping = '5s'\n");
        $this->assertMatchesRegularExpression('/Add\s+these\s+keys.*max_visitor_bytes/s', $this->install('--reverb'));
        $this->project->run('pogod config check');
    }

    public function testKeepsABroadcasterThatEncrypts(): void
    {
        $this->configureReverb([self::APP]);
        $this->project->replace('config/broadcasting.php', "'log' => [", <<<'PHP'
            'reverb' => ['driver' => 'log', 'options' => ['encryption_master_key_base64' => env('ON_THE_SERVER')]],
            'log' => [
            PHP);

        foreach (['--reverb', '--broadcasting'] as $option) {
            $this->assertStringContainsString('pusher/pusher-php-server', $this->install($option));
            $this->assertStringContainsString('BROADCAST_CONNECTION=reverb', $this->project->read('.env'));
        }

        $this->project->replace('.env', 'BROADCAST_CONNECTION=reverb', 'BROADCAST_CONNECTION=pogod');
        $this->assertMatchesRegularExpression('/broadcast\s+with\s+reverb\s+again/', $this->install('--reverb'));
    }

    /**
     * @param list<array<string, mixed>> $apps
     * @param array<string, mixed> $server
     */
    private function configureReverb(array $apps, array $server = []): void
    {
        $config = ['servers' => ['reverb' => $server], 'apps' => ['apps' => $apps]];
        $this->project->write('config/reverb.php', '<?php return ' . var_export($config, true) . ';');
    }

    private function install(string $options): string
    {
        return $this->project->run("pogod php artisan pogod:install $options");
    }
}
