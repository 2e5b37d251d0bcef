<?php

declare(strict_types=1);

namespace Pogod\Symfony\Check;

use Pogod\Native\ReservingSource;
use Pogod\Settings\InvalidSettings;
use Pogod\Settings\Kind;
use Pogod\Settings\Setting;
use Pogod\Symfony\Logs\LogsPass;
use Symfony\Component\DependencyInjection\ContainerInterface;
use Symfony\Component\DependencyInjection\Exception\EnvNotFoundException;

/**
 * Finds the settings from the environment that are not understood. The container and Dsn refuse mistakes in the others.
 *
 * @internal
 */
final class SettingMistakes
{
    public function __construct(private readonly ContainerInterface $container)
    {
    }

    /** @return list<string> */
    public static function in(ContainerInterface $container): array
    {
        try {
            $level = $container->getParameter(LogsPass::SETTING);
        } catch (EnvNotFoundException) { // with a logger of the application's own, nothing else needs the variable
            $level = null;
        }

        return array_values(array_filter([
            Kind::LogLevel->mistake(LogsPass::SETTING, $level),
            Setting::mistake(),
            Kind::OnOffAuto->mistake(ReservingSource::WORK_AHEAD, $container->getParameter('pogod.work_ahead')),
        ]));
    }

    public function onWorkerStarted(): void
    {
        InvalidSettings::throwIfAny(self::in($this->container));
    }
}
