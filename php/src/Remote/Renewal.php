<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Http\Api;
use Pogod\Settings\Setting;

/**
 * Has a second process renew the leases of jobs without a time-out, because PHP does nothing beside a job.
 *
 * @internal
 */
final class Renewal
{
    private ?SecondProcess $process = null;

    /** The nodes then renew its leases, while they hear the supervisor. */
    private ?bool $isSupervised = null;

    /** @var array<string, true> the paths that touch those leases */
    private array $paths = [];

    public function __construct(private readonly Api $api)
    {
    }

    /** False: nothing can renew it. */
    public function begin(string $path): bool
    {
        if ($this->isSupervised ??= WorkerName::isOfSupervisor() && Pulse::isChildOfSupervisor()) {
            return true;
        }

        $this->paths[$path] = true;

        return $this->process?->tell("+$path") || $this->start();
    }

    /** Call it before an outcome is sent. A lease that is gone would otherwise end this process. */
    public function end(string $path): void
    {
        if (isset($this->paths[$path])) {
            unset($this->paths[$path]);
            $this->process?->tell("-$path");
        }
    }

    /** It keeps php.ini, which may load OpenSSL. The token goes by the input, which other users cannot read. */
    private function start(): bool
    {
        $ini = php_ini_loaded_file();
        $code = 'require $argv[1]; ' . RenewalProcess::class . '::run(' . getmypid() . ');';
        $arguments = [...$ini === false ? [] : ['-c', $ini], '-r', $code, dirname(__DIR__) . '/autoload.php'];
        $this->process = SecondProcess::start($arguments);

        $settings = base64_encode(serialize([$this->api->settings(), Setting::wantsSimpleHttp()]));

        return $this->process?->tell(implode("\n+", [$settings, ...array_keys($this->paths)])) ?? false;
    }
}
